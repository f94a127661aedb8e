package dev.catamaran.tool.derby;

import dev.catamaran.tool.job.DatabaseServer;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

@Tag("full")
class Mysql8ImportTest extends DerbyImportTest {

    @Override
    Optional<DatabaseServer> start(Path folder) throws Exception {
        return DatabaseServer.mysql8(folder);
    }
}
