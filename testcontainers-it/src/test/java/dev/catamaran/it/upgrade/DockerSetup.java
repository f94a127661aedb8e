package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Containers of {@code docker run}, started by {@code node/docker.sh}. */
final class DockerSetup extends ContainerSetup {
    private static final String OPTIONS =
            "docker inspect %s --format '{{with .HostConfig}}{{.Memory}} {{.RestartPolicy}}"
                    + " {{.LogConfig}} {{.NetworkMode}}{{end}}'";

    private final boolean overSsh;
    private final List<String> containers;
    private String optionsBefore;

    DockerSetup(Scenario row) throws IOException {
        super(row, row.isSingle() ? "single" : "cluster", "engine");
        overSsh = example.equals("hosts");
        containers = row.isSingle() ? List.of("nacos") : List.of("nacos1", "nacos2", "nacos3");
        if (overSsh) {
            Supplies.requireRootAnd("sshd", "docker-compose");
        }
    }

    @Override
    List<String> servers() {
        if (overSsh) {
            return Stream.of(1, 2, 3).map(n -> ContainerNode.IP + n + ":8848").toList();
        }
        return row.isSingle() ? List.of(published(8848)) : FIXED_ADDRESSES;
    }

    @Override
    List<String> deployment() {
        return overSsh
                ? List.of(
                        "--member=" + servers().get(0),
                        "--ssh=root",
                        "--ssh-config=" + folder.resolve("ssh-config"))
                : List.of("--container=" + containers.get(0));
    }

    @Override
    void changeSetting() throws IOException {
        for (String container : containers) {
            node.run(
                    "docker",
                    "exec",
                    container,
                    "sed",
                    "-i",
                    "$a " + CHANGED_SETTING,
                    "conf/application.properties");
        }
    }

    @Override
    void stopAndStart() throws IOException {
        node.shell(
                "for name in %s; do docker restart -t 3 $name & done; wait"
                        .formatted(String.join(" ", containers)));
    }

    @Override
    void beforeUpgrade() throws IOException {
        if (!overSsh) {
            optionsBefore = runOptions();
        }
    }

    /**
     * The image of Nacos 3.x prints its secrets, and a rollback gives it the operator's variables.
     */
    @Override
    List<Path> filesWithoutSecrets() throws IOException {
        boolean isOriginal = row.from().startsWith("3.") && row.direction().equals("rollback");
        return super.filesWithoutSecrets().stream()
                .filter(file -> !isOriginal || !file.startsWith(logs()))
                .toList();
    }

    private String runOptions() throws IOException {
        return node.shell(OPTIONS.formatted(String.join(" ", containers)));
    }

    @Override
    void afterUpgrade() throws IOException {
        if (!overSsh) {
            softly.assertThat(runOptions())
                    .as("the options of docker run")
                    .isEqualTo(optionsBefore);
        }
        if (row.has("final-files") && overSsh) {
            useTheComposeChanges();
        } else if (row.has("final-files")) {
            cleanUp();
            useTheRunLine(servers().get(0));
        }
    }

    private void useTheComposeChanges() throws IOException {
        driver.expect(0, "upgrade", "cleanup", FILE, "--yes");
        endWrites();
        note("docker compose up on the operator's file with its changes");
        node.shell(
                """
                cd '%s'
                changes=$PWD/driver/catamaran-upgrade/nacos@%s3
                cp "$changes.secrets.env" .env
                ssh -F ssh-config root@%2$s3 "$(command -v docker-compose) -f $PWD/compose.yaml -f $changes.compose.changes.yaml up -d"
                """
                        .formatted(folder, ContainerNode.IP));
        assertServersReturn();
    }

    /** The line must keep the records, and an edit of the mounted file must take effect. */
    private void useTheRunLine(String server) throws IOException {
        String line =
                node.shell(
                        "sed -n 's/.*your old line: //p' '%s'/*.err | tail -n 1"
                                .formatted(driver.folder()));
        assertThat(line).contains("--publish=9848:9848");
        Files.writeString(
                folder.resolve("custom.properties"),
                "management.endpoints.web.exposure.include=prometheus,metrics\n",
                APPEND);
        node.shell("docker rm --force nacos; " + line);
        awaitRoute(server, "/nacos/actuator/metrics");
        audit();
    }
}
