package dev.catamaran.tool.upgrade.home;

import dev.catamaran.tool.model.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** The folder {@code data/naming} as a ZIP file, whose directory and checksums show any damage. */
final class RecordArchive {

    private static final String COMMENT = "catamaran 1.x records";

    private RecordArchive() {}

    static void write(Path folder, OutputStream out) throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out);
        zip.setComment(COMMENT);
        try (Stream<Path> files = Files.walk(folder.toRealPath())) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                zip.putNextEntry(new ZipEntry(folder.toRealPath().relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
        zip.finish();
        zip.flush();
    }

    /** Unpacks into a new folder by way of a spool file, and returns the number of files. */
    static int extract(InputStream in, Path spool, Path folder) throws IOException, Refusal {
        Files.copy(in, spool);
        Files.createDirectory(folder);
        try (ZipFile zip = new ZipFile(spool.toFile())) {
            if (!COMMENT.equals(zip.getComment())) {
                throw new ZipException("it is another archive");
            }
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Path file = folder.resolve(entry.getName()).normalize();
                if (!file.startsWith(folder)) {
                    throw new ZipException(entry.getName() + " lies outside the records");
                }
                Files.createDirectories(file.resolveSibling(".").normalize());
                try (CheckedInputStream content =
                        new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                    Files.copy(content, file);
                    if (content.getChecksum().getValue() != entry.getCrc()) {
                        throw new ZipException(entry.getName() + " is damaged");
                    }
                }
            }
            return zip.size();
        } catch (ZipException e) {
            throw new Refusal(
                    ("standard input is not the whole output of catamaran upgrade home pack: %s."
                         + " Run both without a terminal: ssh -T, docker compose run -T, kubectl"
                         + " exec -i.")
                            .formatted(e.getMessage()));
        }
    }
}
