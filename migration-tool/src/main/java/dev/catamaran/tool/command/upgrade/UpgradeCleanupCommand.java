package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.JournalOptions;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.NoJournalException;
import dev.catamaran.tool.model.UpgradeLock;
import dev.catamaran.tool.upgrade.kubernetes.JobLauncher;
import dev.catamaran.tool.upgrade.live.UpgradeJob;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.platform.Cleanup.Kind;
import dev.catamaran.tool.upgrade.platform.Cleanup.Leftover;
import dev.catamaran.tool.upgrade.platform.JobFolders;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Removes what an upgrade has left behind. */
@Command(
        name = "cleanup",
        description = {
            "Lists what an upgrade has left behind, asks, and removes it.",
            "",
            "It removes Catamaran's programs, its units and the saved secrets, but nothing that a"
                + " running server uses. The job must have ended, and every Nacos server must run."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran upgrade cleanup upgrade.yaml",
            "  catamaran upgrade cleanup upgrade.yaml --backups --old-release --yes",
            "",
            "Exit codes: 0 done, 1 failed, 2 wrong usage or a wrong file, 3 refused,",
            "5 not confirmed. After 3 and 5, nothing was removed."
        })
final class UpgradeCleanupCommand implements Callable<Integer> {
    /** The fields of {@code --json}. */
    record Answer(String outcome, List<Leftover> removed, List<Leftover> left) {}

    @Spec private CommandSpec spec;
    @Mixin private UpgradeOptions options;
    @Mixin private JournalOptions journals;

    @Option(
            names = "--backups",
            description =
                    "Also remove the backups of the homes and the database, and the jobs' copies of"
                            + " the data.")
    private boolean backups;

    @Option(
            names = "--old-release",
            description =
                    "Also remove the earlier release and its data. You cannot roll back after"
                            + " that.")
    private boolean oldRelease;

    @Option(names = "--yes", description = "Remove without asking.")
    private boolean yes;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!options.accepted().isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "cleanup has nothing to accept. Leave out --accept");
        }
        try (UpgradeOptions.Session session = options.open(spec)) {
            if (session.file().deployment().isEmpty()) {
                return session.printer()
                        .refusal(
                                "cleanup cannot know what your own commands have left. Remove that"
                                        + " by hand");
            }
            Cleanup cleanup;
            List<Leftover> found;
            try {
                requireEnded(session);
                cleanup = new JobFolders(jobFolders(session), session.cleanup());
                found = cleanup.list();
            } catch (IOException | StepFailedException e) {
                return session.printer().refusal(String.valueOf(e.getMessage()));
            }
            return clean(cleanup, found, session.printer());
        }
    }

    /** On Kubernetes they are on the driver's claim, which is removed as a whole. */
    private List<Path> jobFolders(UpgradeOptions.Session session) throws IOException {
        if (JobLauncher.isNeeded(session.file())) {
            return List.of();
        }
        try (Journal journal = journals.openExisting(System.getenv())) {
            return session.job(session.jobs()).folders(journal);
        } catch (NoJournalException none) {
            return List.of();
        }
    }

    private void requireEnded(UpgradeOptions.Session session)
            throws IOException, StepFailedException, InterruptedException {
        if (JobLauncher.isNeeded(session.file())) {
            // the servers are out of reach, so the list tells by the objects of Kubernetes
            return;
        }
        session.requireLogin();
        Platform platform = session.platformForCheck();
        UpgradeJob job = session.job(session.jobs());
        Optional<Job> own = UpgradeRun.read(journals, job::unfinished);
        if (own.isPresent()) {
            try (Journal journal = journals.open(System.getenv())) {
                if (!job.closeIfSuperseded(journal, own.get(), platform)) {
                    throw unfinished(own.get().id());
                }
            }
        }
        for (String address : session.file().addresses()) {
            Optional<String> lock = session.cluster().read(address, Canary.LOCK);
            if (lock.isPresent()) {
                throw unfinished(UpgradeLock.parse(lock.get()).holder());
            }
        }
    }

    private static IOException unfinished(String job) {
        return new IOException(
                "job %s has not ended, and needs these files. Finish it or roll it back first, with --take-over if it is another machine's"
                        .formatted(job));
    }

    private int clean(Cleanup cleanup, List<Leftover> found, UpgradePrinter printer)
            throws IOException, InterruptedException {
        Set<Kind> kinds = EnumSet.of(Kind.UNITS, Kind.PROGRAMS, Kind.SECRETS);
        if (backups) {
            kinds.add(Kind.BACKUPS);
        }
        if (oldRelease) {
            kinds.add(Kind.OLD_RELEASE);
        }
        if (backups && oldRelease) {
            kinds.add(Kind.WAY_BACK);
        }
        List<Leftover> chosen = found.stream().filter(one -> one.isRemovable(kinds)).toList();
        table(found, chosen).forEach(printer::relay);
        if (!chosen.isEmpty()
                && !yes
                && !UpgradeRun.typesYes("This cannot be undone.", options.language())) {
            printer.print(
                    new Answer("UNCONFIRMED", List.of(), found),
                    List.of("Nothing was removed. Add --yes to remove what is listed."));
            return UpgradePrinter.UNCONFIRMED;
        }
        cleanup.remove(chosen, printer::progress);
        List<Leftover> left = cleanup.list();
        List<Leftover> removed =
                chosen.stream()
                        .filter(
                                one ->
                                        left.stream()
                                                .noneMatch(
                                                        other ->
                                                                other.node().equals(one.node())
                                                                        && other.path()
                                                                                .equals(
                                                                                        one
                                                                                                .path())))
                        .toList();
        // a stray companion's files are free only once its unit has gone
        boolean done = left.stream().noneMatch(one -> one.isRemovable(kinds));
        printer.print(
                new Answer(done ? "CLEANED" : "FAILED", removed, left),
                List.of(
                        "Removed %d files and folders; %d stay.%s"
                                .formatted(
                                        removed.size(),
                                        left.size(),
                                        done ? "" : " Run the command again for the rest.")));
        return done ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    /** The leftovers under a line of headings, or no line if there is none. */
    static List<String> table(List<Leftover> found, List<Leftover> chosen) {
        if (found.isEmpty()) {
            return List.of();
        }
        int nodeWidth = found.stream().mapToInt(one -> one.node().length()).reduce(4, Math::max);
        String columns = "%-6s %-" + nodeWidth + "s %-11s %8s  %s";
        List<String> lines = new ArrayList<>();
        lines.add(columns.formatted("Action", "Node", "Kind", "Size", "Path"));
        for (Leftover one : found) {
            boolean removes = chosen.contains(one);
            lines.add(
                    columns.formatted(
                            removes ? "remove" : "keep",
                            one.node(),
                            label(one.kind()),
                            one.megabytes() == 0 ? "" : one.megabytes() + " MB",
                            removes ? one.path() : one.path() + " (" + whyKept(one) + ")"));
        }
        return lines;
    }

    private static String label(Kind kind) {
        return kind == Kind.WAY_BACK
                ? "rollback"
                : kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String whyKept(Leftover one) {
        if (one.inUse()) {
            return "in use";
        }
        return one.kind() == Kind.WAY_BACK
                ? "--backups --old-release removes it"
                : "--" + label(one.kind()) + " removes it";
    }
}
