package dev.catamaran.server.lease;

import dev.catamaran.server.disk.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * What a member needs after the whole cluster was down: operators' overrides, and whether clients
 * with ephemeral instances are to be waited for. The leases themselves are never saved.
 */
public final class LeaseFile {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseFile.class);
    private static final int FORMAT = 1;

    private final Path file;
    private Saved saved;

    /**
     * The file's content.
     *
     * @param hadLeases whether the cluster had ephemeral instances
     */
    record Saved(int format, boolean hadLeases, List<LeaseOverride> overrides) {
        Saved {
            overrides = List.copyOf(overrides);
        }
    }

    /**
     * Reads the file of a home.
     *
     * @param replacesNacos whether a Nacos server ran on the home last; its clients may still beat
     */
    public LeaseFile(Path home, boolean replacesNacos) {
        this.file = home.resolve("data").resolve("catamaran").resolve("leases.json");
        this.saved = replacesNacos ? new Saved(FORMAT, true, List.of()) : read();
    }

    private Saved read() {
        try {
            Saved read = HttpLeaseTransport.JSON.readValue(Files.readAllBytes(file), Saved.class);
            if (read == null || read.format() != FORMAT) {
                throw new IOException("it is not of format " + FORMAT);
            }
            return read;
        } catch (NoSuchFileException none) {
            return new Saved(FORMAT, false, List.of());
        } catch (IOException | JacksonException damaged) {
            LOG.warn(
                    "lease-file-unreadable file={} because=\"{}\"; unless another member runs, set"
                            + " the weights and offline flags of ephemeral instances again",
                    file,
                    damaged.getMessage());
            return new Saved(FORMAT, true, List.of());
        }
    }

    synchronized Saved saved() {
        return saved;
    }

    /** Writes the table's overrides to disk unless they are there already. */
    synchronized void save(LeaseService leases) throws IOException {
        Saved next = leases.call(table -> new Saved(FORMAT, table.size() > 0, table.overrides()));
        if (!next.equals(saved)) {
            DurableFile.write(file, HttpLeaseTransport.JSON.writeValueAsString(next));
            saved = next;
        }
    }
}
