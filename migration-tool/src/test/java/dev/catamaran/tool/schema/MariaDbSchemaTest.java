package dev.catamaran.tool.schema;

import dev.catamaran.tool.job.DatabaseServer;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MariaDbSchemaTest extends SchemaMigrationContract {

    @Override
    Optional<DatabaseServer> start(Path folder) throws Exception {
        return DatabaseServer.mariadb(folder);
    }
}
