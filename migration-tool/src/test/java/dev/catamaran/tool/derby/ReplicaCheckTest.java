package dev.catamaran.tool.derby;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.jraftdisk.ConfigGroupFixture;
import dev.catamaran.tool.jraftdisk.ConfigGroupFixture.Sql;
import dev.catamaran.tool.model.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReplicaCheckTest {

    private static final String CAPACITY = "CREATE TABLE group_capacity (usage int)";
    private static final String PUBLISH = "UPDATE config_info SET content = ? WHERE data_id = ?";

    @TempDir Path folder;

    @Tag("full")
    @Test
    void needsTheLogsOfAMajority() throws Exception {
        Path first = server().write();

        assertThat(doubts(first, server().write())).isEmpty();
        assertThat(doubts(first, first)).containsExactly("too-few-homes");
        assertThat(doubts(first, home())).containsExactly("too-few-homes");
    }

    @Tag("full")
    @Test
    void ignoresTheUsageThatEachServerCountsByItself() throws Exception {
        Path counted = server(CAPACITY, "INSERT INTO group_capacity VALUES (2)").write();

        assertThat(doubts(counted, server(CAPACITY).write())).isEmpty();
    }

    @Test
    void findsAUserThatOnlyTheLogHolds() throws Exception {
        Sql user = new Sql("INSERT INTO users VALUES (?, ?, ?)", "new", "hash", true);

        assertThat(doubts(server().write(), server().entry(user).write()))
                .containsExactly("behind-the-log");
    }

    @Tag("full")
    @Test
    void findsConfigsThatOnlyTheSnapshotHolds() throws Exception {
        Path emptied =
                new ConfigGroupFixture(home("DELETE FROM config_info")).snapshotOf(home()).write();

        assertThat(doubts(emptied)).containsExactly("behind-the-log", "too-few-homes");
    }

    @Tag("full")
    @Test
    void appliesOnlyTheEntriesAfterTheSnapshot() throws Exception {
        Path home =
                server().entry(new Sql("INSERT INTO app_list VALUES ('not to be replayed')"))
                        .snapshotOf(home("UPDATE config_info SET content = 'old' WHERE id = 0"))
                        .entry(new Sql(PUBLISH, "large".repeat(1_000_000), "small"))
                        .entry(new Sql(PUBLISH, "x ", "small"))
                        .write();

        assertThat(doubts(home)).containsExactly("too-few-homes");
    }

    @Tag("full")
    @Test
    void rollsBackTheWritesThatNacosRejected() throws Exception {
        Sql publish = new Sql(PUBLISH, "rejected", "small");
        Path home =
                server().entry(publish, new Sql(PUBLISH, "", "absent").orRollBack())
                        .entry(publish, new Sql("INSERT INTO config_info (id) VALUES (0)"))
                        .write();

        assertThat(doubts(home)).containsExactly("too-few-homes");
    }

    @Tag("full")
    @Test
    void runsNoProcedureFromALog() throws Exception {
        Path backup = folder.resolve("backup");
        Sql call = new Sql("CALL SYSCS_UTIL.SYSCS_BACKUP_DATABASE(?)", backup.toString());

        assertThat(doubts(server().entry(call).write())).contains("log-unreadable");
        assertThat(backup).doesNotExist();
    }

    private Path home(String... more) throws Exception {
        return DerbyHomes.create(Files.createTempDirectory(folder, "home"), more);
    }

    /** A home whose log holds the writes that made its database. */
    private ConfigGroupFixture server(String... more) throws Exception {
        String insert = "INSERT INTO config_info VALUES (?, ?, 'G', '', ?, ?, ?, NULL)";
        Timestamp time = new Timestamp(0);
        return new ConfigGroupFixture(home(more))
                .entry(new Sql("INSERT INTO app_list VALUES ('shop')"))
                .entry(
                        new Sql(
                                insert,
                                0L,
                                "small",
                                "x ",
                                time,
                                "2001:db8:1234:5678:9abc:def0:1234:5678"))
                .entry(new Sql(insert, 1L, "big", DerbyHomes.CONTENT, time, null));
    }

    private static List<String> doubts(Path... homes) throws IOException {
        try (DerbySource source = DerbySource.open(List.of(homes))) {
            return source.doubts().stream().map(Finding::code).toList();
        }
    }
}
