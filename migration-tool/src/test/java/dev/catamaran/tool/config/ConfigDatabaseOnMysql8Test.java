package dev.catamaran.tool.config;

import dev.catamaran.tool.job.DatabaseServer;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The same on MySQL 8. */
@Tag("full")
class ConfigDatabaseOnMysql8Test extends ConfigDatabaseTest {

    @Override
    Optional<DatabaseServer> start(Path folder) throws Exception {
        return DatabaseServer.mysql8(folder);
    }
}
