package dev.catamaran.it.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the operator and the DBA of a cluster on PostgreSQL do around an upgrade from 2.2 to 3.2.
 */
record Postgres(HostsSetup run) {

    static final String OPTION = "storage=postgresql";

    void refuseAndExtendSchema() throws IOException {
        long from = System.currentTimeMillis();
        run.softly
                .assertThat(run.driver.expect(3, "upgrade", DriverCli.FILE, "--yes").text())
                .contains(
                        "database-backup",
                        "the table config_info_gray",
                        "the column his_config_info.gray_name",
                        "a default for the column config_info.gmt_create",
                        "config_info.gmt_modified stores parts of a millisecond",
                        "the table ai_resource");
        run.softly.assertThat(new NacosUnits(run.hosts).startsSince(from)).as("restarts").isZero();

        String schema =
                Hosts.execute(
                        new ProcessBuilder(
                                "tar",
                                "-xzOf",
                                run.artifact(run.row.last()),
                                "nacos/conf/pg-schema.sql"));
        run.hosts.sql(
                Stream.of(schema.split(";\\s*\n", -1))
                        .filter(
                                statement ->
                                        statement.matches(
                                                "(?s).*(config_info_gray|pipeline_execution|ai_resource).*"))
                        // a comment before it names the table, but its COMMIT has none
                        .filter(statement -> !statement.endsWith("BEGIN"))
                        .collect(Collectors.joining(";\n")));
        run.hosts.sql(
                "ALTER TABLE his_config_info ADD publish_type varchar(50) DEFAULT 'formal', ADD"
                        + " gray_name varchar(50), ADD ext_info text");
        run.hosts.sql(
                "ALTER TABLE config_info ALTER gmt_create SET DEFAULT CURRENT_TIMESTAMP, ALTER"
                        + " gmt_modified SET DEFAULT CURRENT_TIMESTAMP, ALTER gmt_modified TYPE"
                        + " timestamp(3)");
        for (String table :
                List.of(
                        "config_info",
                        "config_info_gray",
                        "config_tags_relation",
                        "his_config_info")) {
            run.hosts.sql(
                    "ALTER TABLE %s ALTER tenant_id SET DEFAULT '', ALTER tenant_id SET NOT NULL"
                            .formatted(table));
        }
    }

    void assertBackupAndPlugins() throws IOException {
        List<Path> exports =
                ClusterRun.filesIn(run.driver.folder()).stream()
                        .filter(file -> file.endsWith("configs.jsonl"))
                        .toList();
        run.softly.assertThat(exports).as("the export of each job").hasSize(2);
        for (Path export : exports) {
            run.softly.assertThat(export).content().contains("application.yaml");
            run.driver.expect(
                    0,
                    "verify",
                    export.toString(),
                    export.toString(),
                    "--include=configs,namespaces");
        }
        run.softly
                .assertThat(run.hosts.on(1, "ls /opt/nacos/plugins | grep postgresql").lines())
                .as("the plugin and the JDBC driver")
                .hasSize(2);
    }
}
