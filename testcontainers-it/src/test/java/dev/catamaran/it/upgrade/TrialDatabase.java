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
            // Nacos counts the probe in these tables, in a new row if it is its namespace's first
            // config. Only the limits in them are the operator's data.
            String query =
                    table.endsWith("_capacity")
                            ? "SELECT %s, quota, max_size FROM %s WHERE quota > 0 OR max_size > 0"
                                    .formatted(table.replace("_capacity", "_id"), table)
                            : "SELECT * FROM " + table;
            run.hosts
                    .sql(query)
                    .lines()
                    .skip(1)
                    .filter(row -> !row.matches(EXPECTED))
                    .forEach(row -> rows.add(table + ": " + row));
        }
        return rows;
    }
}
