package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static java.nio.file.StandardOpenOption.APPEND;

import dev.catamaran.it.ReleasedBuild;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the table of scenarios on real Nacos; see {@code docs/how-to/test-the-whole-upgrade.md}. */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class ScenarioIT {

    private static final String HOOKS =
            """
            hooks:
              before-node: [sh, -c, 'echo out $0 >>hooks.log', "{address}"]
              after-node: [sh, -c, 'echo in $0 >>hooks.log', "{address}"]
            """;

    static List<Scenario> rows() {
        return Scenario.select(System.getProperty(Scenario.SELECTION, ""));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void runs(Scenario row) throws IOException, InterruptedException {
        ClusterRun run =
                switch (row.platform()) {
                    case HOSTS -> new HostsSetup(row);
                    case DOCKER -> new DockerSetup(row);
                    case COMPOSE -> new ComposeSetup(row);
                    case KUBERNETES -> new KubernetesSetup(row);
                    case OWN_COMMANDS -> new CommandsSetup(row);
                };
        Path checkout = row.isBegunByRelease() ? ReleasedBuild.checkout() : Supplies.root();
        run.play(
                () -> {
                    prepare(run, row, checkout);
                    if (row.has(InterruptedRoll.OPTION)) {
                        new InterruptedRoll((HostsSetup) run).play();
                    } else if (row.has(DisturbedDump.OPTION)) {
                        new DisturbedDump((HostsSetup) run).play();
                    } else if (row.direction().equals("restart")) {
                        // upgrade secure has restarts of its own
                        if (!row.has(Securing.OPTION)) {
                            run.restart();
                        }
                    } else if (row.isOffline()) {
                        new OfflineScenario(run).play();
                    } else if (row.isSingle()) {
                        new SingleServerScenario(run, row).play();
                    } else {
                        upgradeCluster(run, row);
                    }
                    if (row.has(LostJournal.OPTION)) {
                        new LostJournal(run).finish();
                    }
                    if (row.has("doctor")) {
                        run.softly
                                .assertThat(
                                        run.driver
                                                .expect(
                                                        3,
                                                        "doctor",
                                                        "--members",
                                                        run.servers().get(0))
                                                .text())
                                .contains("still open: a published token secret");
                    }
                    if (row.gainsAdminLogin()) {
                        Securing.assertAdminApiIsClosed(run);
                    }
                    run.afterUpgrade();
                });
    }

    private static void prepare(ClusterRun run, Scenario row, Path checkout) throws IOException {
        if (row.isBegunByRelease()) {
            run.use(checkout);
        }
        run.init(row.to());
        if (row.value("earlier").isPresent()) {
            // a cluster that still writes to its 1.x store may refuse gRPC
            run.driver.expect(0, "upgrade", FILE, "--yes", "--until", "double-write");
            run.audit();
        }
        if (!row.from().startsWith("1.")) {
            run.addGrpcApplications();
        }
        if (row.isRolling() && !row.has(DeletedPods.OPTION)) {
            run.addEdits();
        }
        run.probe("before");
        if (row.has("hooks")) {
            Files.writeString(run.driver.folder().resolve(FILE), HOOKS, APPEND);
        }
        if (row.has("check")) {
            String output = run.driver.expect(0, "upgrade", "check", FILE).text();
            // the lines of progress begin with a time
            int words = output.replaceAll("(?m)^\\d\\d:.*", "").strip().split("\\s+", -1).length;
            run.note("the check printed %d words".formatted(words));
            if (row.has("stock")) {
                run.softly.assertThat(words).as("the words of the check").isLessThan(400);
            }
        }
        run.beforeUpgrade();
    }

    private static void upgradeCluster(ClusterRun run, Scenario row) throws IOException {
        if (row.isBegunByRelease()) {
            run.pauseReleasedJob(row.value("paused-at").orElse("catamaran-1"));
        }
        if (row.has(DeletedPods.OPTION)) {
            new DeletedPods((KubernetesSetup) run).play();
        }
        if (row.direction().equals("undo")) {
            run.undo();
        } else if (row.direction().equals("rollback") && row.isStaged()) {
            rollBack(run, "catamaran-1", Judge.Period.STAGED_UNDO);
            rollBack(run, "soak", Judge.Period.OUTAGE);
        } else if (row.direction().equals("rollback")) {
            rollBack(run, "roll-1", Judge.Period.ROLL);
            if (row.has(Postgres.OPTION)) {
                new Postgres((HostsSetup) run).changeConfigsAndFollowTheCheck();
            }
        }
        run.upgrade(row.last());
        if (row.has("hooks")) {
            run.softly
                    .assertThat(run.driver.folder().resolve("hooks.log"))
                    .content()
                    .as("the hooks, around each replacement")
                    .matches("(out (\\S+)\nin \\2\n){%d}".formatted(row.isStaged() ? 6 : 3));
        }
    }

    private static void rollBack(ClusterRun run, String step, Judge.Period period)
            throws IOException {
        long from = System.currentTimeMillis();
        // a released driver's job is rolled back exactly as that driver left it
        if ((!run.row.isBegunByRelease() || !step.equals("catamaran-1"))
                && !run.row.has(DeletedPods.OPTION)) {
            run.driver.expect(
                    0, run.accepting("upgrade", FILE, "--until", step).toArray(String[]::new));
        }
        if (run.row.has(Postgres.OPTION)) {
            new Postgres((HostsSetup) run).publishAtNacos3();
        }
        run.audit();
        run.driver.expect(0, "upgrade", "rollback", FILE);
        run.assertRelease(run.row.from());
        run.judge("the rollback from " + step, period, from);
    }
}
