package dev.catamaran.tool.rehearse.writers;

import java.nio.file.Path;

/** Where real Nacos clients keep their logs and caches in tests. */
public final class ClientFolder {

    /**
     * Not a {@code @TempDir}: a client creates its failover folder ten seconds after its start,
     * even while it is being closed, and JUnit fails a test whose folder it cannot remove.
     */
    public static final Path PATH = Path.of("target", "nacos-clients").toAbsolutePath();

    private ClientFolder() {}
}
