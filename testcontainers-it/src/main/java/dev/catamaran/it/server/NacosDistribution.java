package dev.catamaran.it.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * A Nacos server that the user supplies. Only its {@code nacos-server.jar} and, on 3.x, its plugins
 * are used, and only read: the settings and data of an installation are left alone.
 *
 * @param jar its {@code nacos-server.jar}
 * @param version for example {@code 1.4.6}
 */
public record NacosDistribution(Path jar, String version) {

    private static final String JAR = "nacos-server.jar";

    /** Below an installation, the folder that it was unpacked into, and its {@code target}. */
    private static final List<String> JAR_PLACES =
            List.of("target/" + JAR, "nacos/target/" + JAR, JAR);

    private static final Pattern CONFIG_MODULE =
            Pattern.compile("BOOT-INF/lib/nacos-config-(\\d[^/]*)\\.jar");

    /** The MySQL schema in the config module, from 2.2 on and before. */
    private static final List<String> SCHEMAS =
            List.of("META-INF/mysql-schema.sql", "META-INF/nacos-db.sql");

    private static final String EXPECTED =
            "name an unpacked Nacos distribution, its .tar.gz, or its " + JAR;

    /**
     * Opens a distribution folder, its {@code .tar.gz}, or {@code nacos-server.jar}.
     *
     * @throws IOException if the path is none of these; the message says what to name instead
     */
    public static NacosDistribution open(Path path) throws IOException {
        return open(path, ClassPaths.here().distributions());
    }

    static NacosDistribution open(Path path, Path cache) throws IOException {
        Path given = path.toAbsolutePath().normalize();
        if (!Files.exists(given)) {
            throw new IOException(given + " does not exist; " + EXPECTED);
        }
        Path jar = given;
        if (Files.isDirectory(given)) {
            jar = jarIn(given).orElseThrow(() -> noJarIn(given));
        } else if (given.toString().endsWith(".tar.gz") || given.toString().endsWith(".tgz")) {
            jar = jarIn(unpack(given, cache)).orElseThrow(() -> noJarIn(given));
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return new NacosDistribution(jar, configModule(zip).group(1));
        } catch (ZipException e) {
            throw new IOException(jar + " is not a jar (" + e.getMessage() + "); " + EXPECTED, e);
        }
    }

    private static Optional<Path> jarIn(Path folder) {
        return JAR_PLACES.stream().map(folder::resolve).filter(Files::isRegularFile).findFirst();
    }

    private static IOException noJarIn(Path given) {
        return new IOException(given + " holds no target/" + JAR + "; " + EXPECTED);
    }

    /** Unpacks each archive once; an archive that was rebuilt counts as another one. */
    private static Path unpack(Path archive, Path cache) throws IOException {
        String identity = archive + " " + Files.size(archive) + Files.getLastModifiedTime(archive);
        Path folder =
                cache.resolve("%s-%08x".formatted(archive.getFileName(), identity.hashCode()));
        if (Files.isDirectory(folder)) {
            return folder;
        }
        Path partial = Files.createTempDirectory(Files.createDirectories(cache), "unpacking");
        try {
            Commands.run("tar", "-xzf", archive.toString(), "-C", partial.toString());
        } catch (IOException e) {
            Workspace.remove(partial);
            throw new IOException(
                    archive + " cannot be unpacked; download it again. " + e.getMessage(), e);
        }
        return Files.move(partial, folder);
    }

    private static Matcher configModule(ZipFile zip) throws IOException {
        try (Stream<? extends ZipEntry> entries = zip.stream()) {
            return entries.map(entry -> CONFIG_MODULE.matcher(entry.getName()))
                    .filter(Matcher::matches)
                    .findFirst()
                    .orElseThrow(
                            () ->
                                    new IOException(
                                            zip.getName()
                                                    + " is not a Nacos server (it has no"
                                                    + " BOOT-INF/lib/nacos-config-*.jar); "
                                                    + EXPECTED));
        }
    }

    /** Whether its version is this one or below it: {@code is("1.4")} holds for 1.4.6. */
    public boolean is(String prefix) {
        return version.equals(prefix) || version.startsWith(prefix + ".");
    }

    /** The statements that create its tables in MySQL or MariaDB. */
    String mysqlSchema() throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile());
                ZipInputStream module =
                        new ZipInputStream(
                                zip.getInputStream(zip.getEntry(configModule(zip).group())))) {
            for (ZipEntry entry = module.getNextEntry();
                    entry != null;
                    entry = module.getNextEntry()) {
                if (SCHEMAS.contains(entry.getName())) {
                    return new String(module.readAllBytes(), StandardCharsets.UTF_8);
                }
            }
        }
        throw new IOException(
                "the config module of " + jar + " has none of " + SCHEMAS + "; " + EXPECTED);
    }
}
