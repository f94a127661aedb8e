package dev.catamaran.tool.home;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.io.output.CloseShieldOutputStream;

/** Reads and writes tar archives, so that one that was cut off never passes for complete. */
public final class Tar {

    public static final int BLOCK = TarConstants.DEFAULT_RCDSIZE;

    private final TarArchiveOutputStream out;

    private Tar(TarArchiveOutputStream out) {
        this.out = out;
    }

    /** Adds the entries of an archive. */
    public interface Content {
        void addTo(Tar tar) throws IOException;
    }

    /** A reader that throws {@link EOFException} if the stream ends before the archive does. */
    public static TarArchiveInputStream reader(InputStream in) {
        InputStream strict =
                new ProxyInputStream(in) {
                    @Override
                    protected void afterRead(int count) throws EOFException {
                        if (count < 0) {
                            throw new EOFException();
                        }
                    }
                };
        return new TarArchiveInputStream(strict, BLOCK, "UTF-8");
    }

    /**
     * Writes a .tar.gz. Most of its content is jars, so gzip only adds its checksum, without which
     * tar would accept an archive that ends between two files.
     */
    public static void write(OutputStream target, Content content) throws IOException {
        GzipParameters stored = new GzipParameters();
        stored.setCompressionLevel(Deflater.NO_COMPRESSION);
        stored.setBufferSize(1 << 16);
        TarArchiveOutputStream out =
                new TarArchiveOutputStream(
                        new GzipCompressorOutputStream(
                                CloseShieldOutputStream.wrap(target), stored),
                        "UTF-8");
        out.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        content.addTo(new Tar(out));
        // not in a finally block, which would complete an archive that lacks files
        out.close();
    }

    public void add(String name, Path file, boolean executable) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            add(name, in, Files.size(file), executable);
        }
    }

    public void add(String name, InputStream content, long size, boolean executable)
            throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(size);
        entry.setMode(executable ? 0755 : 0644);
        begin(entry);
        content.transferTo(out);
        out.closeArchiveEntry();
    }

    public void addLink(String name, String target) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
        entry.setLinkName(target);
        begin(entry);
        out.closeArchiveEntry();
    }

    private void begin(TarArchiveEntry entry) throws IOException {
        // A fixed time gives the same files the same bytes, and is in no host's future.
        entry.setModTime(1_700_000_000_000L);
        out.putArchiveEntry(entry);
    }
}
