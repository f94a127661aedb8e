package dev.catamaran.tool.records;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.settings.SavedText;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A file of records: a header line, then one line of JSON each ({@code docs/tool/copy-data.md}).
 * Written by {@code export}, read by {@code migrate} and {@code verify}.
 *
 * @param header the first line
 * @param records what the lines after it hold; agrees with the header
 */
public record ExportFile(ExportHeader header, RecordSet records) {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** Names and counts. */
    private static final int MAX_HEADER = 64 << 10;

    /** No record is longer: servers refuse requests of a tenth of it. */
    private static final int MAX_LINE = 16 << 20;

    /** Nacos takes contents of 10 million characters, and JSON escapes some of them. */
    private static final int MAX_CONFIG_LINE = 32 << 20;

    /** The kind of the line that begins the configuration section. */
    public static final String CONFIGURATION = "catamaran-configuration";

    /** Writes the lines of a section. */
    public interface SectionWriter {
        void writeTo(Appendable out) throws IOException;
    }

    /** Takes the lines of a section. */
    public interface SectionReader {
        /** Returns whether it wants more lines. */
        boolean accept(String line) throws IOException;
    }

    /**
     * The section of configs, namespaces and users, which follows the naming records.
     *
     * @param withNaming whether naming was exported too, even if it had no records
     */
    public record Configuration(boolean withNaming, SectionWriter lines) {}

    public ExportFile {
        requireNonNull(header, "header is null");
        requireNonNull(records, "records is null");
    }

    /**
     * Writes the file whole or not at all: beside its place first, synced, then moved. Only its
     * owner can read it, because health checkers may hold passwords.
     *
     * @throws IOException if it cannot be written; nothing was left at {@code file} then
     */
    public static void write(RecordSet records, ExportHeader header, Path file) throws IOException {
        write(records, header, Optional.empty(), file);
    }

    /** The same, with a configuration section if there is one. */
    public static void write(
            RecordSet records,
            ExportHeader header,
            Optional<Configuration> configuration,
            Path file)
            throws IOException {
        Path beside = file.resolveSibling(file.getFileName() + ".part");
        try {
            Files.deleteIfExists(beside);
            if (Files.getFileStore(beside.toAbsolutePath().getParent())
                    .supportsFileAttributeView("posix")) {
                Files.createFile(
                        beside,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-------")));
            }
            try (BufferedWriter out = Files.newBufferedWriter(beside, StandardCharsets.UTF_8)) {
                write(records, header, configuration, out);
            }
            try (FileChannel channel = FileChannel.open(beside, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(beside, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            Files.deleteIfExists(beside);
            throw e;
        }
    }

    /**
     * Writes the lines of a file.
     *
     * @throws IOException if they cannot be written
     */
    public static void write(RecordSet records, ExportHeader header, Appendable out)
            throws IOException {
        write(records, header, Optional.empty(), out);
    }

    /** The same, with a configuration section if there is one. */
    public static void write(
            RecordSet records,
            ExportHeader header,
            Optional<Configuration> configuration,
            Appendable out)
            throws IOException {
        ObjectNode first = json(header);
        configuration.ifPresent(
                section ->
                        first.put("format", RecordForm.WITH_CONFIGURATION)
                                .put("naming", section.withNaming()));
        out.append(first.toString()).append('\n');
        RecordWriter.write(records, out);
        if (configuration.isPresent()) {
            configuration.get().lines().writeTo(out);
        }
    }

    /** Whether the line is the first of the configuration section. */
    public static boolean startsConfiguration(String line) {
        return line.startsWith("{\"kind\":\"" + CONFIGURATION + "\"");
    }

    /** False for a file that was exported with other parts only. */
    public static boolean holdsNaming(Path file) throws IOException {
        return firstLine(file).path("naming").asBoolean(true);
    }

    /** Whether the file has a configuration section, by its first line. */
    public static boolean holdsConfiguration(Path file) throws IOException {
        return firstLine(file).path("format").asInt(0) == RecordForm.WITH_CONFIGURATION;
    }

    private static JsonNode firstLine(Path file) throws IOException {
        try (InputStream bytes = open(file);
                BufferedReader in = SavedText.reader(bytes)) {
            String first = new BoundedLines(in, file).next(MAX_HEADER);
            return checked(first == null ? "" : first, file);
        }
    }

    /**
     * Hands the lines of the configuration section to the reader; a file of format 1 has none.
     *
     * @throws IOException if the file ends before its section, or the reader refuses a line
     */
    public static void readConfiguration(Path file, SectionReader reader) throws IOException {
        if (!holdsConfiguration(file)) {
            return;
        }
        try (InputStream bytes = open(file);
                BufferedReader in = SavedText.reader(bytes)) {
            BoundedLines lines = new BoundedLines(in, file);
            String line = lines.next(MAX_LINE);
            while (line != null && !startsConfiguration(line)) {
                line = lines.next(MAX_LINE);
            }
            if (line == null) {
                throw new IOException(
                        file
                                + " ends before its configs. It was cut off or edited: export it"
                                + " again");
            }
            for (; line != null; line = lines.next(MAX_CONFIG_LINE)) {
                try {
                    if (!reader.accept(line)) {
                        return;
                    }
                } catch (IOException e) {
                    throw new IOException(
                            file + " line " + lines.number() + ": " + e.getMessage(), e);
                }
            }
        }
    }

    /**
     * Reads a file and checks it against its header.
     *
     * @throws IOException if it cannot be read, is no such file, or does not hold what its header
     *     says; the message names what and where
     */
    public static ExportFile read(Path file) throws IOException {
        try (InputStream bytes = open(file);
                BufferedReader in = SavedText.reader(bytes)) {
            BoundedLines lines = new BoundedLines(in, file);
            String first = lines.next(MAX_HEADER);
            ExportHeader header = header(first == null ? "" : first, file);
            RecordReader reader = new RecordReader();
            for (String line = lines.next(MAX_LINE);
                    line != null && !startsConfiguration(line);
                    line = lines.next(MAX_LINE)) {
                try {
                    reader.add(line);
                } catch (IOException e) {
                    throw new IOException(
                            file + " line " + lines.number() + ": " + e.getMessage(), e.getCause());
                }
            }
            RecordSet records = reader.records();
            ExportHeader found = ExportHeader.of(records, header.source(), header.version());
            if (!found.agreesWith(header)) {
                throw new IOException(
                        file
                                + " does not hold what its first line says: "
                                + header.text()
                                + ". It holds "
                                + found.text()
                                + ". It was cut off or edited: export it again");
            }
            return new ExportFile(header, records);
        }
    }

    /** Opens a file, unless it is an archive. */
    private static InputStream open(Path file) throws IOException {
        PushbackInputStream in = new PushbackInputStream(Files.newInputStream(file), 4);
        try {
            byte[] start = in.readNBytes(4);
            String magic = HexFormat.of().formatHex(start);
            if (magic.equals("504b0304") || magic.equals("504b0506")) {
                throw new IOException(
                        file
                                + " is no export file but a zip archive. Unpack it if it holds one;"
                                + " import a config export of the Nacos console in the console");
            }
            if (magic.startsWith("1f8b")) {
                throw new IOException(
                        file + " is no export file but a gzip archive. Unpack it with gunzip");
            }
            in.unread(start);
            return in;
        } catch (IOException refused) {
            in.close();
            throw refused;
        }
    }

    /** Whether the file begins as an export does; a cheap look, not a check. */
    public static boolean looksLike(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return SavedText.strip(SavedText.decode(in.readNBytes(256)))
                    .startsWith("{\"kind\":\"" + RecordForm.HEADER + "\"");
        }
    }

    private static ObjectNode json(ExportHeader header) {
        ObjectNode node = JSON.createObjectNode();
        node.put("kind", RecordForm.HEADER);
        node.put("format", RecordForm.VERSION);
        node.put("source", header.source());
        node.put("version", header.version());
        node.put("services", header.services());
        node.put("clusters", header.clusters());
        node.put("instances", header.instances());
        node.put("overrides", header.overrides());
        node.put("digest", header.digest());
        if (header.serverWasRunning()) {
            node.put("serverWasRunning", true);
        }
        if (!header.missing().isEmpty()) {
            header.missing().forEach(node.putArray("missing")::add);
        }
        return node;
    }

    private static JsonNode checked(String line, Path file) throws IOException {
        try {
            JsonNode node = JSON.readTree(line);
            if (!node.path("kind").asString("").equals(RecordForm.HEADER)) {
                throw new IOException(
                        file + " is no export file: its first line is not an export header");
            }
            int format = node.path("format").asInt(0);
            if (format != RecordForm.VERSION && format != RecordForm.WITH_CONFIGURATION) {
                throw new IOException(
                        file
                                + " has export format "
                                + format
                                + ", this tool reads "
                                + RecordForm.VERSION
                                + " and "
                                + RecordForm.WITH_CONFIGURATION
                                + ": use the tool that wrote it");
            }
            return node;
        } catch (JacksonException e) {
            throw new IOException(file + " is no export file: its first line is not JSON", e);
        }
    }

    private static ExportHeader header(String line, Path file) throws IOException {
        JsonNode node = checked(line, file);
        return new ExportHeader(
                node.path("source").asString(""),
                node.path("version").asString(""),
                node.path("services").asInt(-1),
                node.path("clusters").asInt(-1),
                node.path("instances").asInt(-1),
                node.path("overrides").asInt(-1),
                node.path("digest").asString(""),
                node.path("serverWasRunning").asBoolean(false),
                node.path("missing").valueStream().map(text -> text.asString("")).toList());
    }
}
