package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.ContainerRun.CATAMARAN_IMAGE;
import static dev.catamaran.it.upgrade.HostsDriver.FILE;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.ReleasedBuild;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Upgrades;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code catamaran upgrade} from the release archive, on the example clusters of nacos-docker; see
 * {@code docs/how-to/test-the-whole-upgrade.md}.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class ComposeUpgradeIT {

    private static final String VERSION = "1.4.2";
    private static final String HOOKS =
            """
            hooks:
              before-node: [sh, -c, 'echo out $0 >>hooks.log', "{address}"]
              after-node: [sh, -c, 'echo in $0 >>hooks.log', "{address}"]
            """;
    private static final List<String> PROGRAMS =
            List.of(
                    "dockerd",
                    "docker",
                    "docker-compose",
                    "containerd",
                    "runc",
                    "iptables",
                    "curl");

    private static final List<String> PUBLISHED_PORTS =
            Stream.of(8848, 8849, 8850).map(port -> ContainerNode.IP + ":" + port).toList();
    private static final List<String> FIXED_ADDRESSES =
            Stream.of(10, 11, 12).map(host -> "172.16.238." + host + ":8848").toList();

    private static final String BAD_IMAGE = "localhost/catamaran:wrong-secret";

    /** Its verbs are sound, so that {@code upgrade check} cannot see the fault. */
    private static final String BUILD_BAD_IMAGE =
            """
            DOCKER_BUILDKIT=0 docker build -q --network none -t %s - <<'END'
            FROM %s
            RUN sed -i '$i sed s/SecretKey0/MistakeKy0/g $CATAMARAN_SETTINGS >/tmp/settings.json; \
            export CATAMARAN_SETTINGS=/tmp/settings.json' /home/nacos/bin/docker-startup.sh
            END
            """
                    .formatted(BAD_IMAGE, CATAMARAN_IMAGE);

    @Test
    @Upgrades(
            value = {"staged, 1.4.2 to 2.5", "rollback to 1.4"},
            on = UpgradePlatform.COMPOSE)
    void hostNamesWithUndoRollbackAndKill() throws IOException {
        play(
                "hostname",
                PUBLISHED_PORTS,
                run -> {
                    run.node.shell(BUILD_BAD_IMAGE);
                    run.undoAMemberOf(BAD_IMAGE);
                    rollBackFromMembers(run);
                    long from = System.currentTimeMillis();
                    killWhileAServerIsStopped(run);
                    run.upgradeToTheEnd();
                    run.assertVersion(2);
                    HostsFigures upgrade = run.figures().since(from);
                    upgrade.summary().forEach(line -> run.note("the upgrade alone: " + line));
                    run.assertUndisturbed(upgrade);
                    useTheFinalFile(run);
                });
    }

    @Test
    @Upgrades(value = "staged, 1.4.2 to 2.5", on = UpgradePlatform.COMPOSE)
    void fixedAddresses() throws IOException {
        play(
                "ip",
                FIXED_ADDRESSES,
                run -> {
                    Files.writeString(run.driver.folder().resolve(FILE), HOOKS, APPEND);
                    run.upgradeToTheEnd();
                    run.assertVersion(2);
                    run.assertUndisturbed(run.figures());
                    run.softly
                            .assertThat(Files.readString(run.driver.folder().resolve("hooks.log")))
                            .as("the hooks, around each of the six replacements")
                            .matches("(out (\\S+)\nin \\2\n){6}");
                });
    }

    @Test
    @Upgrades(value = "single, 1.4.2 to 2.5", on = UpgradePlatform.COMPOSE)
    void singleServerOnDerby() throws IOException {
        ContainerRun.play(
                "compose-single",
                VERSION,
                PROGRAMS,
                run -> {
                    start(run, "standalone", run.supplies.nacos2());
                    run.connect(PUBLISHED_PORTS.subList(0, 1));
                    new SingleServerScenario(run, PUBLISHED_PORTS.get(0), VERSION)
                            .play(
                                    "--compose="
                                            + run.folder.resolve(
                                                    "project/example/standalone-derby.yaml"),
                                    "--image=" + CATAMARAN_IMAGE,
                                    "--nacos2-image=" + run.nacos2Image());
                },
                ComposeUpgradeIT::saveLogs);
    }

    @Test
    @Upgrades(value = "rolling, 2.5.1 to 3.0.3", on = UpgradePlatform.COMPOSE)
    void rollTo3WithARollback() throws IOException {
        Path target = HostsSupplies.archive("3.0.3");
        ContainerRun.play(
                "compose-roll",
                "2.5.1",
                PROGRAMS,
                run -> {
                    Path file = start(run, "ip", target);
                    run.connect(FIXED_ADDRESSES);
                    run.rollWithARollback("2.5.1", "3.0.3", "--compose=" + file);
                },
                ComposeUpgradeIT::saveLogs);
    }

    @Test
    @Upgrades(
            value = {"staged, 1.4.1 to 2.5", "rolling, 2.5.1 to 3.0.3"},
            on = UpgradePlatform.COMPOSE)
    void from141To3WithOneCommand() throws IOException {
        Path last = HostsSupplies.archive("3.0.3");
        ContainerRun.play(
                "compose-1-to-3",
                "1.4.1",
                PROGRAMS,
                run -> {
                    String image =
                            Hosts.execute(
                                    ContainerNode.script(
                                            "images.sh",
                                            "nacos",
                                            ContainerRun.IMAGE_CACHE,
                                            last,
                                            run.nacosDocker.resolve("3.0.3"),
                                            System.getProperty("java.home")));
                    Path file = start(run, "hostname", run.supplies.nacos2());
                    run.node.run(
                            "docker", "load", "-i", image.substring(image.lastIndexOf('\n') + 1));
                    run.connect(PUBLISHED_PORTS);
                    run.probe("before");
                    run.driver.init(
                            "--compose=" + file,
                            "--image=" + CATAMARAN_IMAGE,
                            "--to-image=" + run.nacos2Image(),
                            "--then=localhost/nacos-server:3.0.3");
                    run.upgradeToTheEnd();
                    run.assertRelease("3.0.3");
                    run.assertNothingLost();
                    run.assertUndisturbed(run.figures());
                    run.node.run(
                            "curl",
                            "-fsm",
                            "20",
                            "http://"
                                    + ContainerNode.IP
                                    + ":[8080-8082]/v3/console/health/readiness");
                },
                ComposeUpgradeIT::saveLogs);
    }

    /** The file keeps naming the image of that release. */
    @Test
    void finishesAJobOfTheLastRelease() throws IOException, InterruptedException {
        Path released = ReleasedBuild.THIRD.checkout();
        ContainerRun.play(
                "compose-paused-job",
                "1.4.1",
                PROGRAMS,
                run -> {
                    start(run, "standalone", run.supplies.nacos2());
                    PausedJobScenario job = new PausedJobScenario(run, released);
                    run.node.run("docker", "load", "-i", job.releasedImage().toString());
                    job.pause(
                            PUBLISHED_PORTS.get(0),
                            "--compose=" + run.folder + "/project/example/standalone-derby.yaml");
                    job.finish();
                },
                ComposeUpgradeIT::saveLogs);
    }

    private static void play(String example, List<String> servers, ContainerRun.Scenario scenario)
            throws IOException {
        ContainerRun.play(
                "compose-" + example,
                VERSION,
                PROGRAMS,
                run -> {
                    Path file = start(run, example, run.supplies.nacos2());
                    run.connect(servers);
                    run.probe("before");
                    run.driver.init(
                            "--compose=" + file,
                            "--image=" + CATAMARAN_IMAGE,
                            "--nacos2-image=" + run.nacos2Image());
                    run.driver.expect(0, "upgrade", "check", FILE);
                    scenario.play(run);
                    run.assertNothingLost();
                    run.softly.assertThat(run.figures().failed(Kind.PROBE)).as("probes").isEmpty();
                },
                ComposeUpgradeIT::saveLogs);
    }

    /** Starts an example, and returns its Compose file. */
    private static Path start(ContainerRun run, String example, Path target) throws IOException {
        run.note(
                "starting the example %s with %s"
                        .formatted(example, run.supplies.nacos1().getFileName()));
        Hosts.execute(
                ContainerNode.script(
                        "compose.sh",
                        run.folder,
                        example,
                        ContainerRun.IMAGE_CACHE,
                        HostsSupplies.root(),
                        run.nacosDocker,
                        run.supplies.nacos1(),
                        target,
                        run.supplies.java8(),
                        System.getProperty("java.home"),
                        run.supplies.mysql()));
        return run.folder.resolve("project/example/cluster-" + example + ".yaml");
    }

    private static void saveLogs(ContainerRun run) throws IOException {
        run.node.shell(
                """
                cd '%s'
                mv ../project/example/*-logs/* .
                for name in $(docker ps --all --format '{{.Names}}'); do
                    docker logs "$name" >"$name.log" 2>&1
                done
                """
                        .formatted(run.logs()));
    }

    private static void rollBackFromMembers(ContainerRun run) throws IOException {
        run.driver.expect(0, "upgrade", FILE, "--until", "jraft");
        run.audit();
        run.driver.expect(0, "upgrade", "rollback", FILE);
        run.probe("after the rollback");
        run.audit();
        run.assertVersion(1);
    }

    private static void killWhileAServerIsStopped(ContainerRun run) throws IOException {
        Pattern stopped = Pattern.compile("(?s)catamaran-2: .*prepare-catamaran");
        run.driver.killWhen(stopped.asPredicate(), "upgrade", FILE, "--yes");
    }

    /** The file must describe what runs, and keep the records when the containers are replaced. */
    private static void useTheFinalFile(ContainerRun run) throws IOException {
        Path file = run.driver.folder().resolve(ContainerRun.WORKSPACE + "/compose.nacos2.yaml");
        String compose = "docker compose --file '" + file + "' ";
        String list = "docker ps --all --format '{{.Names}} {{.ID}} {{.Image}}' | sort";
        String before = run.node.shell(list);
        run.note("docker compose up on the final file");
        run.node.shell(compose + "up -d");
        run.softly.assertThat(run.node.shell(list)).as("the containers").isEqualTo(before);

        run.note("replacing all servers at once from the final file");
        run.node.shell(compose + "up -d --force-recreate --no-deps nacos1 nacos2 nacos3");
        for (String server : PUBLISHED_PORTS) {
            String readiness = "http://" + server + "/nacos/v1/console/health/readiness";
            await(server + " to be ready")
                    .atMost(Duration.ofMinutes(10))
                    .pollInterval(Duration.ofSeconds(2))
                    .ignoreExceptions()
                    .untilAsserted(() -> run.node.run("curl", "-fsm", "5", readiness));
        }
        run.audit();
        run.assertVersion(2);
    }
}
