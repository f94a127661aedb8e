package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.ContainerRun.CATAMARAN_IMAGE;
import static dev.catamaran.it.upgrade.HostsDriver.FILE;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Upgrades;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code catamaran upgrade} on containers of {@code docker run}; see {@code
 * docs/how-to/test-the-whole-upgrade.md}.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class DockerUpgradeIT {
    private static final List<String> PROGRAMS =
            List.of(
                    "dockerd",
                    "docker",
                    "docker-compose",
                    "containerd",
                    "runc",
                    "iptables",
                    "curl",
                    "sshd");
    private static final String OPTIONS =
            "docker inspect nacos --format '{{with .HostConfig}}{{.Memory}} {{.RestartPolicy}}"
                    + " {{.LogConfig}} {{.NetworkMode}}{{end}}'";

    @Test
    @Upgrades(value = "single, 2.0.3 to 2.5", on = UpgradePlatform.DOCKER)
    void singleWithAFloatingTagAndNoVolume() throws IOException {
        String server = ContainerNode.IP + ":8848";
        ContainerRun.play(
                "docker-single",
                "2.0.3",
                PROGRAMS,
                run -> {
                    start(run, "single");
                    String options = run.node.shell(OPTIONS);
                    run.connect(List.of(server));
                    new SingleServerScenario(run, server, "2.0.3")
                            .play(
                                    "--container=nacos",
                                    "--image=" + CATAMARAN_IMAGE,
                                    "--nacos2-image=" + run.nacos2Image());
                    run.softly.assertThat(run.node.shell(OPTIONS)).isEqualTo(options);
                    run.driver.expect(
                            0, "upgrade", "cleanup", FILE, "--backups", "--old-release", "--yes");
                    useTheRunLine(run, server);
                },
                run -> run.node.shell("docker cp nacos:/home/nacos/logs/. '" + run.logs() + "'"));
    }

    /** The line must keep the records, and an edit of the mounted file must take effect. */
    private static void useTheRunLine(ContainerRun run, String server) throws IOException {
        String line =
                run.node.shell(
                        "sed -n 's/.*your old line: //p' '%s'/*.err | tail -n 1"
                                .formatted(run.driver.folder()));
        assertThat(line).contains("--publish=9848:9848");
        Files.writeString(
                run.folder.resolve("custom.properties"),
                "management.endpoints.web.exposure.include=prometheus,metrics\n",
                APPEND);
        run.node.shell("docker rm --force nacos; " + line);
        awaitRoute(run, server, "actuator/metrics");
        run.audit();
        run.assertNothingLost();
    }

    @Test
    @Upgrades(value = "staged, 1.4.1 to 2.5", on = UpgradePlatform.DOCKER)
    void threeHostsOverSsh() throws IOException {
        List<String> servers = Stream.of(1, 2, 3).map(n -> ContainerNode.IP + n + ":8848").toList();
        ContainerRun.play(
                "docker-hosts",
                "1.4.1",
                PROGRAMS,
                run -> {
                    start(run, "hosts");
                    run.connect(servers);
                    run.probe("before");
                    run.driver.init(
                            "--member=" + servers.get(0),
                            "--ssh=root",
                            "--ssh-config=" + run.folder.resolve("ssh-config"),
                            "--image=" + CATAMARAN_IMAGE,
                            "--nacos2-image=" + run.nacos2Image());
                    run.upgradeToTheEnd();
                    run.assertUndisturbed(run.figures());
                    run.noteFigures("the upgrade", 0);
                    run.driver.expect(0, "upgrade", "cleanup", FILE, "--yes");
                    run.endWrites();
                    run.note("docker compose up on the operator's file with its changes");
                    run.node.shell(
                            """
                            cd '%s'
                            changes=$PWD/driver/catamaran-upgrade/nacos@%s3
                            cp "$changes.secrets.env" .env
                            ssh -F ssh-config root@%2$s3 "$(command -v docker-compose) -f $PWD/compose.yaml -f $changes.compose.changes.yaml up -d"
                            """
                                    .formatted(run.folder, ContainerNode.IP));
                    awaitRoute(run, servers.get(2), "v1/console/health/readiness");
                    run.audit();
                    run.assertVersion(2);
                    run.assertNothingLost();
                },
                run -> {});
    }

    private static void awaitRoute(ContainerRun run, String server, String route) {
        await(route)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .untilAsserted(
                        () ->
                                run.node.run(
                                        "curl",
                                        "-fsm",
                                        "5",
                                        "http://" + server + "/nacos/" + route));
    }

    private static void start(ContainerRun run, String example) throws IOException {
        run.note("starting " + example);
        Hosts.execute(
                ContainerNode.script(
                        "docker.sh",
                        run.folder,
                        example,
                        ContainerRun.IMAGE_CACHE,
                        HostsSupplies.root(),
                        run.nacosDocker,
                        run.supplies.nacos1(),
                        run.supplies.nacos2(),
                        run.supplies.java8(),
                        System.getProperty("java.home"),
                        run.supplies.mysql()));
    }
}
