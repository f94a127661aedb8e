package dev.catamaran.tool.derby;

import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.schema.SchemaException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The embedded databases of stopped homes, opened as temporary copies. The first is imported. */
public final class DerbySource implements Closeable {

    private final Path scratch;
    private final List<DerbyCopy> copies = new ArrayList<>();

    /** The copies hold configs and password hashes, so Ctrl-C removes them too. */
    private final Thread cleanup = new Thread(this::removeScratch, "derby-cleanup");

    private DerbySource(Path scratch) {
        this.scratch = scratch;
        Runtime.getRuntime().addShutdownHook(cleanup);
    }

    /**
     * Copies and opens the databases.
     *
     * @throws SchemaException if a home has none, or it is in use or damaged
     */
    public static DerbySource open(List<Path> homes) throws IOException {
        DerbySource source = new DerbySource(Files.createTempDirectory("catamaran-derby-"));
        try {
            Set<Path> seen = new HashSet<>();
            for (Path home : homes) {
                if (seen.add(Files.exists(home) ? home.toRealPath() : home)) {
                    source.copies.add(
                            DerbyCopy.open(home, source.scratch.resolve("copy-" + seen.size())));
                }
            }
            return source;
        } catch (IOException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    Path home() {
        return copies.get(0).home();
    }

    Connection connection() {
        return copies.get(0).connection();
    }

    List<DerbyTable> tables() throws SchemaException {
        List<DerbyTable> tables;
        try {
            tables = DerbyTable.all(connection());
        } catch (SQLException e) {
            throw DerbyCopy.damaged(home(), e);
        }
        if (tables.stream().noneMatch(table -> table.name().equals("config_info"))) {
            throw new SchemaException(
                    "not-nacos",
                    "the embedded database has no table config_info",
                    home().toString(),
                    "Name the home of a Nacos server that has finished starting.");
        }
        return tables;
    }

    /** The reasons to think that the first home lacks acknowledged writes. */
    List<Finding> doubts() throws IOException {
        return ReplicaCheck.doubts(copies, scratch);
    }

    void requireUnchanged() throws IOException {
        for (DerbyCopy copy : copies) {
            copy.requireUnchanged();
        }
    }

    private void removeScratch() {
        try {
            HomeCopy.remove(scratch);
        } catch (IOException e) {
            // the process is ending, and only its owner can read the folder
        }
    }

    @Override
    public void close() throws IOException {
        for (DerbyCopy copy : copies) {
            copy.close();
        }
        HomeCopy.remove(scratch);
        try {
            Runtime.getRuntime().removeShutdownHook(cleanup);
        } catch (IllegalStateException ending) {
            // the hook is running already
        }
    }
}
