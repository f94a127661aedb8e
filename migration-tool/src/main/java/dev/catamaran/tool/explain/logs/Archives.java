package dev.catamaran.tool.explain.logs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.catamaran.tool.home.Tar;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.tukaani.xz.XZInputStream;

/** Unpacks gzip, xz, zip and tar as a stream. The content tells the format, not the name. */
final class Archives {

    /** Receives what a file turns out to be. The streams stay the caller's to close. */
    interface Visitor {

        /** The file is no archive; this is its content, decompressed. */
        void text(InputStream content) throws IOException;

        /** One file of an archive, which may itself be compressed. */
        void entry(String path, InputStream content) throws IOException;
    }

    private static final String GZIP = "1f8b";
    private static final String XZ = "fd377a585a00";
    private static final String ZIP = "504b0304";
    private static final int ZIP_END = 0x504b0506;

    private static final Map<String, String> UNSUPPORTED =
            Map.of(
                    "425a68", "bzip2",
                    "28b52ffd", "zstd",
                    "04224d18", "lz4",
                    "377abcaf", "7-Zip",
                    "526172211a", "RAR",
                    "4c504b5348485248", "systemd journal");

    /** {@code xz -9} needs 65 MiB. */
    private static final int XZ_MEMORY_KIB = 128 * 1024;

    private static final int MAX_LAYERS = 4;

    private Archives() {}

    static void unpack(InputStream raw, Visitor visitor) throws IOException {
        unpack(raw, visitor, MAX_LAYERS);
    }

    private static void unpack(InputStream raw, Visitor visitor, int layers) throws IOException {
        if (layers == 0) {
            throw new IOException("it is compressed too many times over");
        }
        Source source = new Source(raw);
        PushbackInputStream in = new PushbackInputStream(source, Tar.BLOCK);
        byte[] head = in.readNBytes(Tar.BLOCK);
        in.unread(head);
        String magic = HexFormat.of().formatHex(head, 0, Math.min(head.length, 8));
        if (TarArchiveInputStream.matches(head, head.length)) {
            TarArchiveInputStream tar = Tar.reader(in);
            for (TarArchiveEntry one = tar.getNextEntry(); one != null; one = tar.getNextEntry()) {
                if (one.isFile() && !one.isLink() && !one.isSymbolicLink()) {
                    visitor.entry(one.getName(), tar);
                }
            }
            // the checksum of a compressed archive is at its very end
            in.transferTo(OutputStream.nullOutputStream());
        } else if (magic.startsWith(GZIP)) {
            try (InputStream plain = new GZIPInputStream(in)) {
                unpack(plain, visitor, layers - 1);
            }
        } else if (magic.startsWith(XZ)) {
            try (InputStream plain = new XZInputStream(in, XZ_MEMORY_KIB)) {
                unpack(plain, visitor, layers - 1);
            }
        } else if (magic.startsWith(ZIP) || magic.startsWith(Integer.toHexString(ZIP_END))) {
            zip(in, visitor);
        } else {
            refuseUnsupported(magic);
            visitor.text(in);
        }
        source.rethrow();
    }

    private static void refuseUnsupported(String magic) throws IOException {
        for (Map.Entry<String, String> format : UNSUPPORTED.entrySet()) {
            if (magic.startsWith(format.getKey())) {
                throw new IOException("the " + format.getValue() + " format is not supported");
            }
        }
    }

    private static void zip(InputStream in, Visitor visitor) throws IOException {
        ZipEnd end = new ZipEnd(in);
        // Latin-1 takes the names of any code page; names that are marked as UTF-8 stay that
        try (ZipInputStream zip = new ZipInputStream(end, ISO_8859_1)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    visitor.entry(entry.getName().replace('\\', '/'), zip);
                }
            }
            end.transferTo(OutputStream.nullOutputStream());
        } catch (IllegalArgumentException badName) {
            throw new IOException("a name in it is invalid", badName);
        }
        if (!end.seen) {
            throw new EOFException();
        }
    }

    /**
     * Ends where the stream below fails, so that buffers above hand on all that came before. The
     * failure is kept for {@link #rethrow}.
     */
    private static final class Source extends InputStream {

        private final InputStream in;
        private Optional<IOException> failure = Optional.empty();

        Source(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            try {
                return failure.isPresent() ? -1 : in.read(buffer, offset, length);
            } catch (IOException e) {
                failure = Optional.of(e);
                return -1;
            }
        }

        /** {@link GZIPInputStream} looks for an appended member only if bytes are available. */
        @Override
        public int available() {
            return 1;
        }

        void rethrow() throws IOException {
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }

    /** {@link ZipInputStream} takes a cut between two files for the end of the archive. */
    private static final class ZipEnd extends FilterInputStream {

        private int window;
        private boolean seen;

        ZipEnd(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = super.read(buffer, offset, length);
            for (int i = 0; i < count; i++) {
                window = window << 8 | (buffer[offset + i] & 0xff);
                seen |= window == ZIP_END;
            }
            return count;
        }
    }
}
