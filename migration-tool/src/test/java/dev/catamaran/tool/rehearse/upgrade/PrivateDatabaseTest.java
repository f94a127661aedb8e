package dev.catamaran.tool.rehearse.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.tool.jdbc.MysqlUrl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PrivateDatabaseTest {

    /** A starting MariaDB deletes all temporary tables in its tmpdir, also another server's. */
    @Test
    void keepsItsTemporaryTablesInItsOwnFolder(@TempDir Path folder) throws Exception {
        assumeTrue(
                Boolean.getBoolean("require.programs")
                        || Files.isExecutable(Path.of("/usr/sbin/mariadbd")),
                "no MariaDB");
        Path schema = Files.writeString(folder.resolve("schema.sql"), "CREATE TABLE t (id INT);");
        try (Processes processes = new Processes()) {
            PrivateDatabase database =
                    PrivateDatabase.start(
                            PrivateDatabase.Programs.find("/usr/bin"), processes, folder, schema);
            try (Connection connection =
                            MysqlUrl.parse(database.url())
                                    .open(PrivateDatabase.USER, database.password());
                    Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery("SELECT @@tmpdir")) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.getString(1)).isEqualTo(folder.toString());
            }
        }
    }
}
