package dev.catamaran.it.server;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Class data sharing for servers that suites start again and again. The first ones write down the
 * classes that they load; an archive is made of that list, and later ones map it instead of reading
 * and verifying jars. A JVM that cannot use an archive starts without it.
 */
public final class ClassArchive {

    /** Loaded for the first request: a list that has it is that of a whole start. */
    private static final String SERVING = "org/apache/coyote/http11/Http11Processor ";

    private static final String LOADED = "loaded-";
    private static final long LIMIT_MINUTES = 5;

    private final Path folder;
    private final String jars;

    private ClassArchive(Path folder, String jars) {
        this.folder = folder;
        this.jars = jars;
    }

    /**
     * The option of a JVM that uses the archive, or helps to make it.
     *
     * @param jars what its class path begins with: jars and {@code folder/*}, no folders of classes
     * @throws IOException if the cache cannot be written
     */
    public static synchronized String option(String jars) throws IOException {
        if (!Boolean.getBoolean("catamaran.full")) {
            // making an archive takes longer than the few starts of a quick run gain from it
            return "-Xshare:auto";
        }
        Path folder = ClassPaths.here().archives().resolve(Integer.toHexString(jars.hashCode()));
        return new ClassArchive(Files.createDirectories(folder), jars).option();
    }

    private String option() throws IOException {
        Path archive = folder.resolve("classes.jsa");
        Path madeOf = folder.resolve("made-of.txt");
        Path list = folder.resolve("classes.txt");
        try (FileChannel channel =
                FileChannel.open(
                        folder.resolve("lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            channel.lock();
            if (!Files.exists(list) && !keepWholeList(list)) {
                return "-XX:DumpLoadedClassList=" + folder.resolve(LOADED + "%p.txt");
            }
            String stamp = stamp();
            if (!Files.exists(madeOf) || !Files.readString(madeOf).equals(stamp)) {
                dump(list, archive);
                Files.writeString(madeOf, stamp);
            }
        }
        return Files.exists(archive) ? "-XX:SharedArchiveFile=" + archive : "-Xshare:auto";
    }

    private boolean keepWholeList(Path list) throws IOException {
        String longest = "";
        for (Path file : files(folder)) {
            if (file.getFileName().toString().startsWith(LOADED)) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                longest = text.length() > longest.length() ? text : longest;
            }
        }
        // later Javas have more than the name in a line
        if (!longest.replace('\n', ' ').contains(SERVING)) {
            return false;
        }
        // its server may be in the middle of a line
        Files.writeString(
                list,
                longest.substring(0, longest.lastIndexOf('\n') + 1),
                StandardCharsets.ISO_8859_1);
        return true;
    }

    /** What a JVM looks at before it takes an archive. */
    private String stamp() throws IOException {
        StringBuilder stamp = new StringBuilder(Runtime.version().toString());
        for (String entry : jars.split(File.pathSeparator, -1)) {
            Path place = Path.of(entry);
            for (Path jar :
                    place.endsWith("*") ? files(place.resolveSibling(".")) : List.of(place)) {
                stamp.append('\n').append(jar).append(' ').append(Files.getLastModifiedTime(jar));
            }
        }
        return stamp.toString();
    }

    private void dump(Path list, Path archive) throws IOException {
        Path next = folder.resolve("next.jsa");
        Path log = folder.resolve("dump.log");
        Files.deleteIfExists(archive);
        Process java =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xshare:dump",
                                "-XX:+UseSerialGC",
                                "-XX:SharedClassListFile=" + list,
                                "-XX:SharedArchiveFile=" + next,
                                "-cp",
                                jars)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            if (java.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES) && java.exitValue() == 0) {
                Files.move(next, archive);
            } else {
                System.err.println("No archive of classes, so servers start more slowly: " + log);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while making " + archive, e);
        } finally {
            java.destroyForcibly();
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }
}
