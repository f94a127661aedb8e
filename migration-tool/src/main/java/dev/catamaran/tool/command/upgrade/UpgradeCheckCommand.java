package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.SharedProgress;
import dev.catamaran.tool.upgrade.kubernetes.JobLauncher;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.CheckText;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.procedure.Upgrade;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Finds what would stop an upgrade, before it begins. */
@Command(
        name = "check",
        description = {
            "Finds everything that would stop the upgrade, each with its remedy.",
            "",
            "It checks the cluster and, on each host, rights, Java, disk, memory, ports, the"
                + " running server's settings and the database. For that it copies Catamaran and"
                + " the target there. No server is changed. Every upgrade begins with the same"
                + " check."
        },
        footer = {
            "",
            "Example:",
            "  catamaran upgrade check upgrade.yaml",
            "",
            "Exit codes: 0 nothing found, 1 failed, 2 wrong usage or a wrong file, 3 findings."
        })
final class UpgradeCheckCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Mixin private UpgradeOptions options;

    @Option(
            names = "--verbose",
            description = "Also print the routine notes, such as the clients and renamed settings.")
    private boolean verbose;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (UpgradeOptions.Session session = options.open(spec)) {
            if (JobLauncher.isNeeded(session.file())) {
                return checkInJob(session);
            }
            List<Finding> obstacles = session.logIn();
            UpgradeOptions.Session due =
                    obstacles.isEmpty()
                            ? session.due(Optional.empty(), Optional.empty(), true)
                            : session;
            PlatformInspector platform =
                    obstacles.isEmpty()
                            ? due.platformForCheck().inspector()
                            : new PlatformInspector() {};
            CheckResult result =
                    CheckResult.of(obstacles)
                            .and(
                                    Upgrade.of(due.file().strategy())
                                            .check(
                                                    due.observer(),
                                                    platform,
                                                    accepted(due, platform)));
            List<String> notes = result.notes();
            return session.printer()
                    .check(result, verbose ? notes : CheckText.withoutRoutine(notes));
        } catch (StepFailedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The check saves the choice for the admin API, which an unfinished job has made already. */
    private static Set<String> accepted(UpgradeOptions.Session session, PlatformInspector platform)
            throws InterruptedException {
        Set<String> accepted = new TreeSet<>(session.accepted());
        try {
            Optional<String> shared = platform.readProgress();
            if (shared.isPresent()) {
                JobProgress job =
                        SharedProgress.parse(shared.get(), session.file().nodes().size())
                                .progress();
                accepted.remove(Nacos3Settings.OPEN_ADMIN_API);
                accepted.addAll(job.spec().accepted());
            }
        } catch (IOException unreachable) {
            // the check names that node, and then saves nothing
        }
        return accepted;
    }

    private int checkInJob(UpgradeOptions.Session session)
            throws IOException, InterruptedException {
        try {
            List<String> verb =
                    verbose
                            ? List.of("upgrade", "check", "--verbose")
                            : List.of("upgrade", "check");
            return session.printer().relay(options.launch(session, verb));
        } catch (StepFailedException.Refused refusal) {
            return session.printer().check(CheckResult.of(refusal.findings()), List.of());
        }
    }
}
