package dev.catamaran.it.upgrade;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Compares every table of the live MySQL database before and after the trial. */
record TrialDatabase(HostsSetup run) {

    /** The driver's probes, and the config that the applications keep publishing. */
    private static final String EXPECTED = ".*(CATAMARAN_UPGRADE|application\\.yaml).*";

    void assertUnchanged() throws IOException {
        run.driver.expect(0, "upgrade", DriverCli.FILE, "--until", "schema");
        List<String> before = rows();
        run.driver.expect(0, "upgrade", DriverCli.FILE, "--until", "prove");
        run.softly
                .assertThat(rows())
                .as("the database after the trial")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(before);
        run.note("compared %d rows before and after the trial".formatted(before.size()));
    }

    private List<String> rows() throws IOException {
        List<String> rows = new ArrayList<>();
        for (String table : run.hosts.sql("SHOW TABLES").lines().skip(1).toList()) {
            // Nacos counts each probe in these tables, and stamps the row with the time
            String columns =
                    table.endsWith("_capacity")
                            ? table.replace("_capacity", "_id") + ", quota, max_size"
                            : "*";
            run.hosts
                    .sql("SELECT %s FROM %s".formatted(columns, table))
                    .lines()
                    .skip(1)
                    .filter(row -> !row.matches(EXPECTED))
                    .forEach(row -> rows.add(table + ": " + row));
        }
        return rows;
    }
}
