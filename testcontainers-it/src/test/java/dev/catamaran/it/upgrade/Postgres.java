package dev.catamaran.it.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the operator and the DBA of a cluster on PostgreSQL do around an upgrade from 2.x to 3.2.
 */
record Postgres(HostsSetup run) {

    static final String OPTION = "storage=postgresql";

    void refuseAndExtendSchema() throws IOException {
        long from = System.currentTimeMillis();
        String refusal = run.driver.expect(3, "upgrade", DriverCli.FILE, "--yes").text();
        if (run.row.from().startsWith("2.2.")) {
            run.softly
                    .assertThat(refusal)
                    .contains("the table config_info_gray", "the column his_config_info.gray_name");
        }
        run.softly
                .assertThat(refusal)
                .contains(
                        "database-backup",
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
                "ALTER TABLE his_config_info ADD IF NOT EXISTS publish_type varchar(50) DEFAULT"
                        + " 'formal', ADD IF NOT EXISTS gray_name varchar(50), ADD IF NOT EXISTS"
                        + " ext_info text");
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

    /** Nacos 3.x stores each of these configs twice, and 2.x later changes only one of the rows. */
    void publishAtNacos3() throws IOException {
        for (String server : run.servers()) {
            if (run.curl(server, "/nacos/v3/admin/core/state").contains(run.row.to())) {
                config(server, run.row.to(), "POST", "dataId=changed&content=at-3");
                config(server, run.row.to(), "POST", "dataId=deleted&content=at-3");
            }
        }
    }

    void changeConfigsAndFollowTheCheck() throws IOException {
        String server = run.servers().get(0);
        config(server, run.row.from(), "POST", "dataId=changed&content=at-2");
        config(server, run.row.from(), "DELETE", "dataId=deleted");
        String check =
                run.driver
                        .expect(3, "upgrade", "check", DriverCli.FILE, "--accept=database-backup")
                        .text();
        run.softly
                .assertThat(check)
                .contains("namespace-conflict", "DEFAULT_GROUP/changed", "DEFAULT_GROUP/deleted")
                .doesNotContain("CATAMARAN_UPGRADE/");
        Matcher named = Pattern.compile("DEFAULT_GROUP/([\\w.-]+)").matcher(check);
        while (named.find()) {
            run.note("deleting the copy of " + named.group());
            config(server, run.row.from(), "DELETE", "tenant=public&dataId=" + named.group(1));
        }
    }

    private void config(String server, String release, String method, String query)
            throws IOException {
        run.curl(
                server,
                "/nacos/v1/cs/configs?group=DEFAULT_GROUP&" + query,
                run.asAdmin(server, release, method));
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
