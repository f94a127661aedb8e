package dev.catamaran.tool.explain.logs;

import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjIntConsumer;

/** Reads every log entry below the given paths once, and names what it could not read. */
public final class LogReader {

    /**
     * What was found.
     *
     * @param servers their names, by the number that came with each entry
     * @param unread files and folders that may hold more entries
     */
    public record Reading(List<String> servers, List<UnreadLog> unread) {}

    private static final int MAX_NESTING = 4;

    private final ObjIntConsumer<LogLine> entries;
    private final List<UnreadLog> unread = new ArrayList<>();
    private final LogFinder finder = new LogFinder(unread::add);
    private final LogServers servers = new LogServers();
    private final SeenEntries seen = new SeenEntries();
    private final Set<Object> openedFiles = new HashSet<>();
    private int logCount;

    private LogReader(ObjIntConsumer<LogLine> entries) {
        this.entries = entries;
    }

    /**
     * Reads logs. Entries come in the order of their file, and files in no order of time.
     *
     * @param given folders, and files of any name
     * @param entries gets each entry with the number of its server
     */
    public static Reading read(List<Path> given, ObjIntConsumer<LogLine> entries) {
        LogReader reader = new LogReader(entries);
        for (Path path : given) {
            if (Files.isDirectory(path)) {
                reader.folder(path);
            } else {
                reader.file(path, true);
            }
        }
        return new Reading(reader.servers.names(), List.copyOf(reader.unread));
    }

    private void folder(Path folder) {
        if (finder.hasVisited(folder)) {
            return;
        }
        int before = logCount + unread.size();
        finder.below(folder).forEach(file -> file(file, false));
        if (logCount + unread.size() == before) {
            unread.add(new UnreadLog(folder.toString(), "it holds no " + LogNames.WANTED));
        }
    }

    private void file(Path file, boolean named) {
        if (!openedFiles.add(identity(file))) {
            logCount++;
            return;
        }
        String folder = String.valueOf(file.toAbsolutePath().normalize().getParent());
        String name = file.getFileName().toString();
        int before = logCount + unread.size();
        open(file, new LogFile(folder, name, file.toString(), name, false, 0));
        if (named && logCount + unread.size() == before) {
            // an archive that the operator named, although no file in it has a known name
            open(file, new LogFile(folder, name, file.toString(), name, true, 0));
        }
    }

    /** Equal for all links to one file. */
    private static Object identity(Path file) {
        try {
            Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            return Objects.requireNonNullElse(key, file);
        } catch (IOException reportedWhenOpened) {
            return file;
        }
    }

    private void open(Path file, LogFile log) {
        // unlike the streams of Files, this one reads pipes too
        try (InputStream in = new FileInputStream(file.toFile())) {
            log.read(in);
        } catch (IOException e) {
            unread.add(new UnreadLog(file.toString(), why(e)));
        }
    }

    private static String why(IOException e) {
        if (e instanceof FileNotFoundException) {
            return "it cannot be opened by this user";
        }
        return e instanceof EOFException
                ? "it is cut off; what precedes the cut was read"
                : "it was not read to its end: " + e.getMessage();
    }

    /** One file, on disk or in an archive. */
    private final class LogFile implements Archives.Visitor {

        private final String folder;
        private final String name;
        private final String path;
        private final String place;
        private final boolean anyName;
        private final int nesting;
        private Optional<String> notUnderstood = Optional.empty();

        /**
         * Prepares to read it.
         *
         * @param path for messages
         * @param place for the evidence of findings
         * @param anyName whether, as an archive, all its files count as logs
         */
        LogFile(
                String folder,
                String name,
                String path,
                String place,
                boolean anyName,
                int nesting) {
            this.folder = folder;
            this.name = name;
            this.path = path;
            this.place = place;
            this.anyName = anyName;
            this.nesting = nesting;
        }

        void read(InputStream in) {
            try {
                if (nesting > MAX_NESTING) {
                    throw new IOException("archives are nested too deeply");
                }
                PushbackInputStream content = new PushbackInputStream(in);
                byte[] first = content.readNBytes(1);
                if (first.length == 0 && LogNames.isCompressed(name)) {
                    throw new EOFException();
                }
                content.unread(first);
                Archives.unpack(content, this);
                notUnderstood.ifPresent(why -> unread.add(new UnreadLog(path, why)));
            } catch (IOException e) {
                unread.add(new UnreadLog(path, why(e)));
            }
        }

        @Override
        public void text(InputStream content) throws IOException {
            logCount++;
            seen.beginFile();
            String ownServer = LogNames.server(name);
            LogText text =
                    new LogText(
                            place,
                            (named, entry) -> {
                                int server =
                                        servers.number(folder, named.isEmpty() ? ownServer : named);
                                if (seen.add(server, entry)) {
                                    entries.accept(entry, server);
                                }
                            });
            text.read(content);
            notUnderstood = text.whyNotUnderstood();
        }

        @Override
        public void entry(String inner, InputStream content) {
            int slash = inner.lastIndexOf('/');
            String innerName = inner.substring(slash + 1);
            boolean rotated = LogNames.isLog(name);
            boolean wanted =
                    LogNames.isLog(innerName)
                            || LogNames.isBundle(innerName)
                            || ((anyName || rotated) && !innerName.startsWith("."));
            if (!wanted) {
                return;
            }
            // a rotated log belongs to the server in whose folder its archive lies
            String innerFolder =
                    rotated ? folder : folder + "/" + name + "/" + inner.substring(0, slash + 1);
            new LogFile(
                            innerFolder.replaceAll("(/\\.)?/$", ""),
                            rotated ? name.replaceFirst("(?i)\\.zip$", "") : innerName,
                            path + "!/" + inner,
                            rotated ? place : innerName,
                            anyName,
                            nesting + 1)
                    .read(content);
        }
    }
}
