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

    /** The file keeps naming the image of the release that wrote it. */
    @Override
    void pauseReleasedJob(String step) throws IOException {
        driver.expect(0, "upgrade", FILE, "--until", step);
        driver.use(Supplies.release());
    }

    @Override
    void changeSetting() throws IOException {
        Files.writeString(folder.resolve("env/nacos.env"), CHANGED_VARIABLE + "\n", APPEND);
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

    @Override
    void afterUpgrade() throws IOException {
        if (row.has("final-files")) {
            useTheFinalFile();
        }
    }

    /** The file must describe what runs, and keep the records when the containers are replaced. */
    private void useTheFinalFile() throws IOException {
        Path file = driver.folder().resolve(WORKSPACE + "/compose.nacos2.yaml");
        String compose = "docker compose --file '" + file + "' ";
        String list = "docker ps --all --format '{{.Names}} {{.ID}} {{.Image}}' | sort";
        String before = node.shell(list);
        note("docker compose up on the final file");
        node.shell(compose + "up -d");
        softly.assertThat(node.shell(list)).as("the containers").isEqualTo(before);

        note("replacing all servers at once from the final file");
        node.shell(compose + "up -d --force-recreate --no-deps nacos1 nacos2 nacos3");
        assertServersReturn();
    }
}
