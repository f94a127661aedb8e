package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static java.nio.file.StandardOpenOption.APPEND;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The examples of nacos-docker, started by {@code node/compose.sh}. */
final class ComposeSetup extends ContainerSetup {
    private static final String CONTAINERS =
            "docker ps --all --format '{{.Names}} {{.ID}} {{.Image}}' | sort";

    ComposeSetup(Scenario row) throws IOException {
        super(row, row.isSingle() ? "standalone-derby" : "cluster-ip", "engine");
        if (!given) {
            Supplies.requireRootAnd("docker-compose");
        }
    }

    @Override
    List<String> servers() {
        return example.equals("cluster-ip")
                ? FIXED_ADDRESSES
                : Stream.of(8848, 8849, 8850)
                        .limit(row.isSingle() ? 1 : 3)
                        .map(this::published)
                        .toList();
    }

    @Override
    List<String> deployment() {
        return List.of("--compose=" + folder.resolve("catamaran-it/" + example + ".yaml"));
    }

    @Override
    void changeSetting() throws IOException {
        Files.writeString(folder.resolve("env/nacos.env"), CHANGED_VARIABLE + "\n", APPEND);
    }

    @Override
    void stopAndStart() throws IOException {
        node.shell(
                "docker restart -t 3 nacos1 & docker restart -t 3 nacos2 & docker restart -t 3"
                        + " nacos3; wait");
    }

    @Override
    String upgrade(String release) throws IOException {
        String output = super.upgrade(release);
        // checked here, because a scenario may end with a rollback
        if (release.startsWith("3.")) {
            for (int n = 0; n < servers().size(); n++) {
                awaitRoute(published(8080 + n), "/v3/console/health/readiness");
            }
        }
        return output;
    }

    /** With {@code no-sudo}, the driver runs as a user who has only the group docker. */
    @Override
    ProcessBuilder asDriver(Path release, List<String> arguments) {
        if (!row.has("no-sudo")) {
            return super.asDriver(release, arguments);
        }
        String script =
                "chown -R nobody . %s && chmod a+rx ~ && exec setpriv --reuid=nobody --regid=docker --clear-groups \"$@\""
                        .formatted(release);
        return asOperator(
                Stream.concat(
                                Stream.of("sh", "-c", script, "sh", release + "/bin/catamaran"),
                                arguments.stream())
                        .toList());
    }

    @Override
    void afterUpgrade() throws IOException {
        if (row.has("final-files")) {
            useTheFinalFile();
        }
        if (row.has(Securing.OPTION)) {
            new Securing(this).play();
        }
        if (row.has("handover")) {
            returnToTheOwnFile();
        }
    }

    /** Follows "Hand over" of {@code docs/runbooks/compose.md}. */
    private void returnToTheOwnFile() throws IOException {
        softly.assertThat(driver.expect(3, "upgrade", "handover", FILE).text())
                .contains("definition-image", "definition-data");
        String own =
                "cd '%s/catamaran-it'; own=%s.yaml; saved='%s'; "
                        .formatted(folder, example, driver.folder().resolve(WORKSPACE));
        node.shell(
                own
                        + """
                        cat "$saved/secrets.env" >>.env
                        docker compose -f $own -f "$saved/compose.changes.yaml" config --no-interpolate >merged
                        mv merged $own
                        """);
        handOver();
        String before = node.shell(CONTAINERS);
        note("docker compose up on the operator's own file");
        node.shell(own + "docker compose -f $own up -d");
        softly.assertThat(node.shell(CONTAINERS)).as("the containers").isEqualTo(before);
        endWrites();
        audit();
        note("replacing all servers at once from that file");
        node.shell(
                own
                        + "docker compose -f $own up -d --force-recreate --no-deps nacos1 nacos2"
                        + " nacos3");
        assertServersReturn();
    }

    /** The file must describe what runs, and keep the records when the containers are replaced. */
    private void useTheFinalFile() throws IOException {
        Path file = driver.folder().resolve(WORKSPACE + "/compose.nacos2.yaml");
        String compose = "docker compose --file '" + file + "' ";
        String before = node.shell(CONTAINERS);
        note("docker compose up on the final file");
        node.shell(compose + "up -d");
        softly.assertThat(node.shell(CONTAINERS)).as("the containers").isEqualTo(before);

        note("replacing all servers at once from the final file");
        node.shell(compose + "up -d --force-recreate --no-deps nacos1 nacos2 nacos3");
        assertServersReturn();
    }
}
