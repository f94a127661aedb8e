package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/** The folder that holds a companion's settings, cache and logs. */
record CompanionHome(Path folder) {

    /** Marks the settings as generated; no other file is replaced. */
    private static final String HEADER =
            "# Written by catamaran companion, which replaces this file each time it runs.\n";

    /**
     * A home at this place, which need not exist yet.
     *
     * @param foreign real paths of the folders that must stay untouched
     */
    static CompanionHome at(Path wanted, List<Path> foreign) throws IOException, Refusal {
        Path absolute = wanted.toAbsolutePath().normalize();
        Path existing = absolute;
        while (!Files.exists(existing)) {
            existing = requireNonNull(existing.getParent());
        }
        Path folder = existing.toRealPath().resolve(existing.relativize(absolute));
        for (Path other : foreign) {
            if (folder.startsWith(other)) {
                throw new Refusal(
                        ("the companion's home %s lies in %s, which is only read. Name a"
                                        + " folder beside it with --companion-home.")
                                .formatted(folder, other));
            }
        }
        CompanionHome home = new CompanionHome(folder);
        if (!Files.isDirectory(existing) || (Files.exists(folder) && !home.mayBeWritten())) {
            throw new Refusal(
                    ("%s holds something other than a companion's home. Name a new or"
                                    + " empty folder with --companion-home.")
                            .formatted(existing));
        }
        if (!Files.isWritable(existing)) {
            throw new Refusal(
                    ("this user cannot write %s, so the companion's home %s cannot be made. Name a"
                                    + " folder that it may write with --companion-home.")
                            .formatted(existing, folder));
        }
        return home;
    }

    private Path settingsFile() {
        return folder.resolve("conf/application.properties");
    }

    private boolean mayBeWritten() throws IOException {
        if (Files.exists(settingsFile())) {
            return Files.readString(settingsFile(), ISO_8859_1).startsWith(HEADER);
        }
        try (Stream<Path> files = Files.walk(folder)) {
            // an interrupted first run leaves folders and a temporary file
            return files.allMatch(
                    file -> Files.isDirectory(file) || file.toString().endsWith(".catamaran-tmp"));
        }
    }

    void write(Map<String, String> settings, Collection<Member> companions) throws IOException {
        Path conf = folder.resolve("conf");
        DurableFiles.folder(conf);
        PrivateFile.replace(settingsFile(), text(settings).getBytes(ISO_8859_1));
        String list = companions.stream().map(companion -> companion + "\n").collect(joining());
        DurableFiles.replace(conf.resolve("cluster.conf"), list.getBytes(ISO_8859_1));
    }

    private static String text(Map<String, String> settings) throws IOException {
        Properties properties = new Properties();
        properties.putAll(settings);
        ByteArrayOutputStream escaped = new ByteArrayOutputStream();
        properties.store(escaped, null);
        return escaped.toString(ISO_8859_1)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .sorted()
                .collect(joining("\n", HEADER, "\n"));
    }
}
