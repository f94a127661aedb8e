package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.disk.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers over a restart that real servers took part in the legacy raft: one that is down just
 * then must find its raft again, and cannot if members of ours have gone on by their own rules.
 */
public final class SharedMark {

    private static final Logger LOG = LoggerFactory.getLogger(SharedMark.class);

    private final Path file;
    private final Path leftFile;
    private boolean there;
    private boolean left;

    /** The mark of a home. */
    public SharedMark(Path home) {
        this.file = requireNonNull(home, "home is null").resolve("data/catamaran/shared-with-real");
        this.leftFile = file.resolveSibling("left-http-raft");
        this.there = Files.exists(file);
        this.left = Files.exists(leftFile);
    }

    boolean isThere() {
        return there;
    }

    /**
     * Whether this member has gone with real 1.4 servers that left the HTTP raft: without them it
     * must not begin one again.
     */
    boolean hasLeft() {
        return left;
    }

    /** This member goes with them, or there are none any more. */
    void leave(boolean now) {
        if (left == now) {
            return;
        }
        try {
            if (now) {
                DurableFile.write(leftFile, "gone with real 1.4 servers that left the HTTP raft\n");
            } else {
                Files.delete(leftFile);
            }
            left = now;
        } catch (IOException e) {
            LOG.warn("left-mark-not-saved because={}", e.toString());
        }
    }

    /** This member goes on by rules under which no real server finds its raft again. */
    void clear() {
        if (!there) {
            return;
        }
        try {
            Files.delete(file);
            there = false;
        } catch (IOException e) {
            LOG.warn("shared-mark-not-removed because={}", e.toString());
        }
    }

    /** A real server takes part. */
    void set() {
        if (there) {
            return;
        }
        try {
            DurableFile.write(file, "real 1.x servers took part in the legacy raft\n");
            there = true;
        } catch (IOException e) {
            LOG.warn("shared-mark-not-saved because={}", e.toString());
        }
    }
}
