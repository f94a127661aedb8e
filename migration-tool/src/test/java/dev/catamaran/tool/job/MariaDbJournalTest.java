package dev.catamaran.tool.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a real MariaDB, started here. */
@Tag("slow")
class MariaDbJournalTest extends JournalContract {

    @TempDir static Path folder;

    private static @Nullable DatabaseServer server;

    @BeforeAll
    static void start() throws Exception {
        server = DatabaseServer.mariadb(folder).orElse(null);
        assumeTrue(server != null, "MariaDB is not installed");
    }

    @AfterAll
    static void stop() {
        DatabaseServer.closeIfStarted(server);
    }

    @Override
    JournalPlace place() {
        assumeTrue(server != null);
        return server.place();
    }

    @Test
    void saysWhatToDoWhenTheDoorIsShutAndNeverThePassword() {
        assumeTrue(server != null);
        JournalPlace wrong = JournalPlace.url(server.url(), "ops", "b4ttery staple").orElseThrow();

        assertThatThrownBy(() -> Journal.open(wrong))
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("CATAMARAN_JOURNAL_PASSWORD")
                .hasMessageNotContaining("b4ttery");
    }

    @Test
    void isNotMadeByWhoOnlyReadsIt() {
        assumeTrue(server != null);
        String elsewhere = server.url().replace("/journal", "/information_schema");
        JournalPlace place =
                JournalPlace.url(elsewhere, DatabaseServer.USER, DatabaseServer.PASSWORD)
                        .orElseThrow();

        assertThatThrownBy(() -> Journal.openExisting(place))
                .isInstanceOf(NoJournalException.class)
                .hasMessageContaining("there is no journal of jobs");
    }

    @Test
    void goesOnWhenTheDatabaseDropsTheConnection() throws Exception {
        try (Journal journal = Journal.open(place())) {
            String id = journal.create("migrate", "who", "host", new TreeMap<>());
            Claim claim = ((ClaimAttempt.Claimed) journal.claim(id, "w1")).claim();

            journal.fenced(claim, killedOnce());
            killOtherConnections();
            claim.finish(JobState.DONE, "", "all there");
            killOtherConnections();

            assertThat(journal.job(id).orElseThrow().outcome()).isEqualTo("all there");
        }
    }

    /** Work whose first attempt loses the connection in the middle of the transaction. */
    private static Journal.FencedWork killedOnce() {
        AtomicBoolean first = new AtomicBoolean(true);
        return connection -> {
            if (first.getAndSet(false)) {
                killOtherConnections();
            }
        };
    }

    private static void killOtherConnections() throws SQLException {
        String others = "SELECT id FROM information_schema.processlist WHERE id <> CONNECTION_ID()";
        try (Connection admin = DatabaseServer.connect(server.url());
                Statement list = admin.createStatement();
                Statement kill = admin.createStatement();
                ResultSet ids = list.executeQuery(others + " AND user = 'ops'")) {
            while (ids.next()) {
                try {
                    kill.execute("KILL " + ids.getLong(1));
                } catch (SQLException e) {
                    assertThat(e.getMessage()).contains("Unknown thread id");
                }
            }
        }
    }

    @Test
    void aFailedRenewalDoesNotStopTheJobButALostClaimDoes() throws Exception {
        try (Journal journal = Journal.open(place())) {
            String id = journal.create("migrate", "who", "host", new TreeMap<>());
            Claim claim = ((ClaimAttempt.Claimed) journal.claim(id, "w1")).claim();
            try (LeaseKeeper lease = new LeaseKeeper(claim)) {
                server.execute("RENAME TABLE catamaran_job TO away");
                try {
                    assertThatThrownBy(claim::renew).isInstanceOf(JournalException.class);
                    lease.renew();
                    lease.check();
                } finally {
                    server.execute("RENAME TABLE away TO catamaran_job");
                }
                journal.endLease(journal.job(id).orElseThrow());
                Claim other = ((ClaimAttempt.Claimed) journal.claim(id, "w2")).claim();
                lease.renew();

                assertThatThrownBy(lease::check).hasMessageContaining("claimed by another worker");
                other.finish(JobState.DONE, "", "");
            }
        }
    }

    @Test
    void doesNotFallBackToPlainTextWhereTheUrlDemandsTls() {
        String url = server.url().replace("mariadb", "mysql");
        assertThatThrownBy(() -> DatabaseServer.connect(url + "?requireSSL=true"))
                .hasMessageContaining("ssl not enabled");
    }
}
