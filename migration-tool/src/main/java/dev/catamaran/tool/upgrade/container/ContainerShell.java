package dev.catamaran.tool.upgrade.container;

import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.schema.DatabaseColumns;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.SchemaAddition;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Runs shell scripts in a container. */
@FunctionalInterface
public interface ContainerShell {

    /** The home in every image of Nacos, and in Catamaran's. */
    String HOME = "/home/nacos";

    /**
     * Runs {@code sh -c SCRIPT}, and copies its standard output.
     *
     * @throws IOException with its messages, if its exit code is not 0
     */
    void run(String script, OutputStream out) throws IOException, InterruptedException;

    /** Runs a script, and returns its output. */
    default String text(String script) throws IOException, InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        run(script, out);
        return SavedText.decode(out.toByteArray());
    }

    /** Runs a script, and writes its output to a file. */
    default void save(String script, Path file) throws IOException, InterruptedException {
        try (OutputStream out = Files.newOutputStream(file)) {
            run(script, out);
        }
    }

    /**
     * A tar command that succeeds only if its archive is whole. When a file changes, GNU tar ends
     * with 1 and finishes the archive. BusyBox ends with 1 too, but may have stopped halfway.
     */
    static String tar(String arguments) {
        return "{ tar " + arguments + " || { [ $? = 1 ] && tar --version | grep -q 'GNU tar'; }; }";
    }

    /** Saves a script's output whole, or leaves the file as it was. */
    default void saveWhole(String script, Path file) throws IOException, InterruptedException {
        Path partial = file.resolveSibling(file.getFileName() + ".partial");
        try {
            save(script, partial);
            DurableFiles.sync(partial);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** The same with five attempts, since a running server may change a file while tar reads it. */
    default void saveArchive(String script, Path file) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                saveWhole(script, file);
                return;
            } catch (IOException e) {
                if (attempt == 5) {
                    throw e;
                }
            }
        }
    }

    /** Copies a file of the container. */
    default void copy(String path, Path file) throws IOException, InterruptedException {
        save("cat " + Bash.quoted(path), file);
    }

    /** The version of the container's Nacos, such as {@code 2.5.1}. */
    default String nacosVersion() throws IOException, InterruptedException {
        Path jar = Files.createTempFile("catamaran-nacos2", ".jar");
        try {
            save("[ ! -f %1$s ] || cat %1$s".formatted(HOME + "/" + ServerJar.PATH), jar);
            if (Files.size(jar) == 0 && isNativeBuild()) {
                throw new IOException("it holds " + ServerJar.NATIVE_BUILD);
            }
            return ServerJar.read(jar)
                    .orElseThrow(() -> new IOException("it has no Nacos server in " + HOME))
                    .version()
                    .toString();
        } finally {
            Files.delete(jar);
        }
    }

    private boolean isNativeBuild() throws IOException, InterruptedException {
        return !text("[ ! -f %s/%s ] || echo yes".formatted(HOME, ServerJar.NATIVE_MANIFEST))
                .isBlank();
    }

    /** The plugins of the container's Nacos, as paths below its home or inside its jar. */
    default List<String> nacosPlugins() throws IOException, InterruptedException {
        Path jar = Files.createTempFile("catamaran-nacos2", ".jar");
        try {
            copy(HOME + "/" + ServerJar.PATH, jar);
            return Stream.concat(pluginFiles().stream(), Plugins.inJar(jar).stream()).toList();
        } finally {
            Files.delete(jar);
        }
    }

    /** Those of {@link #nacosPlugins} that are files of their own. */
    default List<String> pluginFiles() throws IOException, InterruptedException {
        String files =
                text("cd " + HOME + " && if [ -d plugins ]; then find -L plugins -type f; fi");
        return files.lines().filter(Plugins::isLoaded).toList();
    }

    /**
     * A UTF-8 locale of the container. CentOS 7 lacks C.UTF-8, and Alpine lists none but takes any.
     */
    default String utf8Locale() throws InterruptedException {
        try {
            List<String> all = text("locale -a").lines().toList();
            boolean hasC = all.stream().anyMatch(one -> one.matches("C\\.(?i)utf-?8"));
            return !hasC && all.contains("en_US.utf8") ? "en_US.UTF-8" : "C.UTF-8";
        } catch (IOException noSuchProgram) {
            return "C.UTF-8";
        }
    }

    /**
     * The text of its Nacos's schema file; empty if it has none. From 3.2 on, the database's plugin
     * has a copy.
     */
    default String nacosSchema(String database) throws IOException, InterruptedException {
        String file = SchemaAddition.file(database);
        String text = text("[ ! -f %1$s ] || cat %1$s".formatted(HOME + "/" + file));
        if (!text.isEmpty()) {
            return text;
        }
        String name = file.replace("conf/", "META-INF/");
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        copyJarWith(name, "plugins/*.jar", jar);
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(jar.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().equals(name)) {
                    return SavedText.decode(zip.readNBytes(1 << 20));
                }
            }
        }
        return "";
    }

    /** Copies the jar that has the running server's JDBC driver. */
    default void copyJdbcDriver(ProcessSettings server, OutputStream out)
            throws IOException, InterruptedException {
        copyJarWith(
                DatabaseColumns.driverEntry(DatabaseSettings.of(server)),
                "plugins/*.jar plugins/*/*.jar " + ServerJar.PATH,
                out);
    }

    /**
     * Copies nothing if no jar has the entry. The names in a jar are not compressed, so grep finds
     * them.
     */
    private void copyJarWith(String entry, String jars, OutputStream out)
            throws IOException, InterruptedException {
        run(
                "cd %s; jar=$(grep -lsF -e %s %s | head -n 1); [ -z \"$jar\" ] || cat \"$jar\""
                        .formatted(HOME, Bash.quoted(entry), jars),
                out);
    }
}
