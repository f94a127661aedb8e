package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.home.Tar;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Files of this machine that are copied to the nodes.
 *
 * @param files each file by its path on the node
 */
record Bundle(SortedMap<String, Path> files) {

    /** The running Catamaran in the layout of a release, also if it is a checkout. */
    static Bundle ofCatamaran() throws IOException {
        String serverJar = System.getProperty("catamaran.server.classpath", "").split(":", 2)[0];
        String options = System.getProperty("catamaran.server.jvm", "");
        if (serverJar.isEmpty() || options.isEmpty()) {
            throw new IOException("the tool was not started by its launcher, bin/catamaran");
        }
        Path server = Path.of(serverJar).toAbsolutePath();
        Path tool =
                Path.of(System.getProperty("java.class.path", "").split(":", 2)[0])
                        .toAbsolutePath();
        Path root = server.resolveSibling("../..").normalize();
        Path released = root.resolve("bin/catamaran");
        SortedMap<String, Path> files = new TreeMap<>();
        files.put("bin/catamaran", Files.exists(released) ? released : root.resolve("catamaran"));
        files.put("libexec/server/jvm.options", Path.of(options).toAbsolutePath());
        for (Map.Entry<String, Path> part :
                Map.of("libexec/server/", server, "libexec/tool/", tool).entrySet()) {
            files.put(part.getKey() + part.getValue().getFileName(), part.getValue());
            addTree(files, part.getKey() + "lib/", part.getValue().resolveSibling("lib"));
        }
        return new Bundle(files);
    }

    /** The running Java, without what only developers need. */
    static Bundle ofJava() throws IOException {
        Path home = Path.of(System.getProperty("java.home"));
        SortedMap<String, Path> files = new TreeMap<>(Map.of("release", home.resolve("release")));
        for (String folder : new String[] {"bin/", "conf/", "lib/", "legal/"}) {
            if (Files.isDirectory(home.resolve(folder))) {
                addTree(files, folder, home.resolve(folder));
            }
        }
        files.remove("lib/src.zip");
        return new Bundle(files);
    }

    private static void addTree(Map<String, Path> files, String prefix, Path folder)
            throws IOException {
        try (Stream<Path> tree = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            tree.filter(Files::isRegularFile)
                    .forEach(file -> files.put(prefix + folder.relativize(file), file));
        }
    }

    /** Tells whether a node has these very files already. */
    String stamp() throws IOException {
        return stamp(
                out -> {
                    for (Map.Entry<String, Path> file : files.entrySet()) {
                        out.write(file.getKey().getBytes(UTF_8));
                        Files.copy(file.getValue(), out);
                    }
                });
    }

    static String stamp(Input content) throws IOException {
        CRC32C checksum = new CRC32C();
        content.writeTo(new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
        return Long.toHexString(checksum.getValue());
    }

    void writeTar(OutputStream out) throws IOException {
        Tar.write(
                out,
                tar -> {
                    for (Map.Entry<String, Path> file : files.entrySet()) {
                        tar.add(
                                file.getKey(),
                                file.getValue(),
                                Files.isExecutable(file.getValue()));
                    }
                });
    }
}
