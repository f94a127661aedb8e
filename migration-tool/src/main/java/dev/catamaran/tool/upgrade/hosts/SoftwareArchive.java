package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.home.Tar;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.FilenameUtils;
import org.apache.commons.io.input.BoundedInputStream;

/**
 * A Nacos or a Java as an operator has it: a zip, a tar.gz or an unpacked folder. Hosts always get
 * it as a tar of its home folder, so they need no unzip, and unpack only checked entries.
 *
 * @param home the path of the program's home inside the archive; empty or ending in a slash
 * @param entries what is in that home, by its path there
 */
record SoftwareArchive(Path source, String home, Map<String, Entry> entries) {

    static final long MAX_BYTES = 2L << 30;
    static final int MAX_ENTRIES = 20_000;

    /** What a Nacos leaves in a folder from which it has run, and what macOS adds to archives. */
    private static final String LEFT_OUT =
            "(?s)(data|logs|work|bin/logs|bin/work|conf/cluster\\.conf|\\.catamaran-[^/]*)(/.*)?"
                    + "|(.*/)?\\._[^/]*";

    /** A zip from Windows has no modes. */
    private static final String PROGRAMS = "bin/[^/.]*|.*\\.sh|lib/jspawnhelper";

    private static final int MAX_SCRIPT_BYTES = 1 << 20;

    /**
     * A file or a link.
     *
     * @param link the target of a link, relative to the link's folder; empty for a file
     */
    record Entry(String name, long size, boolean executable, String link) {}

    interface Visitor {
        void visit(Entry entry, InputStream content) throws IOException;
    }

    /** Says what is wrong with an archive, in words that follow its name. */
    static final class UnusableException extends IOException {
        UnusableException(String problem) {
            super(problem);
        }
    }

    /**
     * Reads and checks the whole archive.
     *
     * @param marker a file that the home has, such as {@code bin/java}
     */
    static SoftwareArchive open(Path source, String marker) throws UnusableException {
        List<Entry> all = list(source);
        List<String> homes =
                all.stream()
                        .map(Entry::name)
                        .filter(name -> ("/" + name).endsWith("/" + marker))
                        .map(name -> name.substring(0, name.length() - marker.length()))
                        .sorted(Comparator.comparing(String::length))
                        .toList();
        if (homes.isEmpty()) {
            boolean isNative =
                    all.stream().anyMatch(one -> one.name().endsWith(ServerJar.NATIVE_MANIFEST));
            throw new UnusableException(
                    isNative ? "holds " + ServerJar.NATIVE_BUILD : "has no " + marker);
        }
        String home = homes.get(0);
        if (!homes.stream().allMatch(other -> other.startsWith(home))) {
            throw new UnusableException("has more than one " + marker);
        }
        Map<String, Entry> entries = new TreeMap<>();
        for (Entry entry : all) {
            if (entry.name().startsWith(home)) {
                entries.put(entry.name().substring(home.length()), entry);
            }
        }
        entries.keySet().removeIf(name -> name.matches(LEFT_OUT));
        for (Map.Entry<String, Entry> entry : entries.entrySet()) {
            requireInside(entry.getKey(), entry.getValue().link(), entries);
        }
        return new SoftwareArchive(source, home, entries);
    }

    /** A link may climb only at its start, and nothing lies below one, so no chain leads out. */
    private static void requireInside(String name, String link, Map<String, Entry> entries)
            throws UnusableException {
        String folder = FilenameUtils.getPath(name);
        if (!link.matches("(\\.\\./)*(?!/)(?!(.*/)?\\.\\.(/|$)).*")
                || FilenameUtils.normalize("./" + folder + link) == null) {
            throw outside(name);
        }
        for (int end = name.indexOf('/'); end > 0; end = name.indexOf('/', end + 1)) {
            if (entries.containsKey(name.substring(0, end))) {
                throw outside(name);
            }
        }
    }

    private static UnusableException outside(String name) {
        return new UnusableException(
                "has the entry %s, which leads outside its folder"
                        .formatted(SavedText.visible(name)));
    }

    private static List<Entry> list(Path source) throws UnusableException {
        List<Entry> all = new ArrayList<>();
        long[] bytes = {0};
        try {
            walk(
                    source,
                    (entry, content) -> {
                        all.add(entry);
                        bytes[0] += Math.min(entry.size(), MAX_BYTES + 1);
                        if (bytes[0] > MAX_BYTES || all.size() > MAX_ENTRIES) {
                            throw new UnusableException(
                                    "holds more than %d GiB or %d files"
                                            .formatted(MAX_BYTES >> 30, MAX_ENTRIES));
                        }
                    });
            return all;
        } catch (UnusableException e) {
            throw e;
        } catch (AccessDeniedException e) {
            throw new UnusableException("cannot be read: no permission for " + e.getFile());
        } catch (IOException | IllegalArgumentException e) {
            throw new UnusableException(
                    Files.exists(source)
                            ? "is cut off or damaged, or is no zip or tar.gz"
                            : "does not exist");
        }
    }

    /** Visits one file of the home; does nothing if the home lacks it. */
    void read(String name, Visitor visitor) throws IOException {
        Entry wanted = entries.get(name);
        if (wanted != null) {
            walk(
                    source,
                    (entry, content) -> {
                        if (entry.equals(wanted)) {
                            visitor.visit(entry, content);
                        }
                    });
        }
    }

    /** The text of a small file; empty if the home lacks it. */
    String text(String name) throws IOException {
        StringBuilder text = new StringBuilder();
        read(name, (entry, in) -> text.append(SavedText.decode(in.readNBytes(1 << 20))));
        return text.toString();
    }

    /** Tells whether a node has these very files already. */
    String stamp() throws IOException {
        return Files.isDirectory(source)
                ? Bundle.stamp(this::writeTar)
                : Bundle.stamp(out -> Files.copy(source, out));
    }

    void writeTar(OutputStream out) throws IOException {
        Tar.write(out, tar -> walk(source, (entry, content) -> add(tar, entry, content)));
    }

    private void add(Tar tar, Entry entry, InputStream content) throws IOException {
        String name = entry.name().substring(Math.min(home.length(), entry.name().length()));
        if (!entry.equals(entries.get(name))) {
            return;
        }
        if (!entry.link().isEmpty()) {
            tar.addLink(name, entry.link());
        } else if (name.endsWith(".sh") && entry.size() < MAX_SCRIPT_BYTES) {
            // bash cannot run a script that was packed with Windows's line endings
            String script = new String(content.readAllBytes(), ISO_8859_1).replace("\r\n", "\n");
            tar.add(
                    name,
                    new ByteArrayInputStream(script.getBytes(ISO_8859_1)),
                    script.length(),
                    true);
        } else {
            tar.add(name, content, entry.size(), entry.executable() || name.matches(PROGRAMS));
        }
    }

    private static void walk(Path source, Visitor visitor) throws IOException {
        if (Files.isDirectory(source)) {
            walkFolder(source.toRealPath(), source.toRealPath(), visitor);
            return;
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(source))) {
            in.mark(1);
            int first = in.read();
            in.reset();
            if (first == 'P') {
                walkZip(source, visitor);
            } else {
                walkTar(first == 0x1f ? new GZIPInputStream(in, 1 << 16) : in, visitor);
            }
        }
    }

    private static void walkFolder(Path root, Path folder, Visitor visitor) throws IOException {
        List<Path> files;
        try (Stream<Path> listed = Files.list(folder)) {
            files = listed.sorted().toList();
        }
        for (Path file : files) {
            String name = root.relativize(file).toString();
            if (Files.isSymbolicLink(file)) {
                String link = Files.readSymbolicLink(file).toString();
                visitor.visit(new Entry(name, 0, false, link), InputStream.nullInputStream());
            } else if (Files.isRegularFile(file)) {
                try (InputStream in = Files.newInputStream(file)) {
                    visitor.visit(
                            new Entry(name, Files.size(file), Files.isExecutable(file), ""), in);
                }
            } else if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                    && !name.matches(LEFT_OUT)) {
                walkFolder(root, file, visitor);
            }
        }
    }

    private static void walkTar(InputStream in, Visitor visitor) throws IOException {
        TarArchiveInputStream tar = Tar.reader(in);
        for (TarArchiveEntry one = tar.getNextEntry(); one != null; one = tar.getNextEntry()) {
            if (!one.isCheckSumOK()) {
                throw new IOException("a damaged header");
            }
            if (one.isDirectory() && one.getSize() == 0) {
                continue;
            }
            String name = name(one.getName());
            // a hard link names its target from the top of the archive
            String link =
                    one.isLink()
                            ? Path.of("/" + FilenameUtils.getPath(name))
                                    .relativize(Path.of("/" + name(one.getLinkName())))
                                    .toString()
                            : one.getLinkName();
            visitor.visit(
                    new Entry(name, one.getRealSize(), (one.getMode() & 0100) != 0, link), tar);
        }
        // gzip's checksum is at the very end
        BoundedInputStream.builder()
                .setInputStream(in)
                .setMaxCount(MAX_BYTES)
                .get()
                .transferTo(OutputStream.nullOutputStream());
    }

    private static void walkZip(Path source, Visitor visitor) throws IOException {
        try (ZipFile zip = ZipFile.builder().setPath(source).get()) {
            for (ZipArchiveEntry one : Collections.list(zip.getEntries())) {
                if (one.getName().matches("(?s).*[/\\\\]")) {
                    continue;
                }
                // an entry that is larger than it claims then fails its checksum
                try (CheckedInputStream in =
                        new CheckedInputStream(
                                BoundedInputStream.builder()
                                        .setInputStream(zip.getInputStream(one))
                                        .setMaxCount(one.getSize())
                                        .get(),
                                new CRC32())) {
                    String link = one.isUnixSymlink() ? SavedText.decode(in.readNBytes(4096)) : "";
                    boolean executable = (one.getUnixMode() & 0100) != 0;
                    visitor.visit(
                            new Entry(name(one.getName()), one.getSize(), executable, link), in);
                    in.transferTo(OutputStream.nullOutputStream());
                    if (in.getChecksum().getValue() != one.getCrc()) {
                        throw new IOException("a wrong checksum");
                    }
                }
            }
        }
    }

    /** An entry's path with slashes, and without any {@code ./}. */
    private static String name(String stored) throws UnusableException {
        String name = FilenameUtils.normalize(stored.replace('\\', '/'), true);
        if (name == null || FilenameUtils.getPrefixLength(name) != 0) {
            throw outside(stored);
        }
        return name;
    }
}
