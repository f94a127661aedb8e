package dev.catamaran.it.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * A Nacos distribution and the Java that runs it, as system properties name them.
 *
 * @param distribution the server
 * @param java the {@code java} command
 */
public record SuppliedNacos(NacosDistribution distribution, Path java) {

    /**
     * The system property that names distributions of a major version, separated by commas. With
     * {@code -java} appended it names their Java home.
     */
    public static String property(int major) {
        return "catamaran.it.nacos" + major;
    }

    /**
     * The distributions of a major version that this JVM was given; empty if there are none.
     *
     * @throws IOException if a property is wrong; the message names it and says what to do
     */
    public static List<SuppliedNacos> given(int major) throws IOException {
        return from(System.getProperties(), major);
    }

    static List<SuppliedNacos> from(Properties properties, int major) throws IOException {
        List<SuppliedNacos> all = new ArrayList<>();
        for (String path : properties.getProperty(property(major), "").split(",", -1)) {
            if (!path.isBlank()) {
                NacosDistribution distribution = open(resolve(properties, path), major);
                all.add(new SuppliedNacos(distribution, java(properties, major)));
            }
        }
        return all;
    }

    private static NacosDistribution open(Path path, int major) throws IOException {
        String option = "-D" + property(major) + ": ";
        NacosDistribution distribution;
        try {
            distribution = NacosDistribution.open(path);
        } catch (IOException e) {
            throw new IOException(option + e.getMessage(), e);
        }
        if (!distribution.is(Integer.toString(major))) {
            throw new IOException(
                    "%s%s is Nacos %s; name a %d.x"
                            .formatted(option, path, distribution.version(), major));
        }
        return distribution;
    }

    private static Path java(Properties properties, int major) throws IOException {
        String property = property(major) + "-java";
        String home = properties.getProperty(property, "");
        if (home.isBlank()) {
            if (major == 1) {
                throw new IOException(
                        "Nacos 1.x needs Java 8; name its home with -D" + property + "=FOLDER");
            }
            return Path.of(System.getProperty("java.home"), "bin", "java");
        }
        Path given = resolve(properties, home);
        Path java = Files.isDirectory(given) ? given.resolve("bin/java") : given;
        if (!Files.isRegularFile(java) || !Files.isExecutable(java)) {
            throw new IOException(
                    "-D%s: %s is not a program; name a Java home or its bin/java"
                            .formatted(property, java));
        }
        return java;
    }

    /**
     * Tests run in their module, but users type paths in the repository's root; and no shell
     * expands a {@code ~} after {@code -Dname=}.
     */
    private static Path resolve(Properties properties, String typed) {
        String path = typed.strip();
        if (path.startsWith("~/")) {
            return Path.of(properties.getProperty("user.home", ""), path.substring(2));
        }
        return Path.of(properties.getProperty("catamaran.root", "")).resolve(path).toAbsolutePath();
    }

    /**
     * A server of this distribution. All servers of one version share a database.
     *
     * @throws IOException if its tables cannot be created
     */
    public SuppliedServer on(MariaDb database) throws IOException {
        return new SuppliedServer(
                this, database.create(databaseName(), distribution.mysqlSchema()));
    }

    /**
     * Runs statements in the database that {@link #on} has created.
     *
     * @throws IOException if one fails
     */
    public void execute(MariaDb database, String sql) throws IOException {
        database.execute(databaseName(), sql);
    }

    private String databaseName() {
        return "nacos_" + distribution.version().replaceAll("\\W", "_");
    }

    @Override
    public String toString() {
        return "nacos " + distribution.version();
    }
}
