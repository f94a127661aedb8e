package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.JournalOptions;
import dev.catamaran.tool.command.common.OrderlyExit;
import dev.catamaran.tool.command.upgrade.UpgradeOptions.Session;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.JournalException;
import dev.catamaran.tool.job.NoJournalException;
import dev.catamaran.tool.job.Worker;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.live.admin.StatusText;
import dev.catamaran.tool.upgrade.driver.Admission;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.driver.InheritedJob;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.kubernetes.JobLauncher;
import dev.catamaran.tool.upgrade.language.Language;
import dev.catamaran.tool.upgrade.live.MemberTokens;
import dev.catamaran.tool.upgrade.live.UpgradeJob;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.procedure.Procedure;
import dev.catamaran.tool.upgrade.process.ProgressTimer;
import dev.catamaran.tool.upgrade.report.RunSummary;
import dev.catamaran.tool.upgrade.task.Options;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of the verbs that drive a cluster, and the run that they describe. */
final class UpgradeRun {

    private static final String FINALIZE = "After FINALIZED there is no rollback.";
    private static final String THIS_STEP = "This step cannot be undone.";

    private static final String REMAINING_STEPS =
            "The next step cannot be undone. Your confirmation also covers all later steps.";

    @Mixin private UpgradeOptions common;

    @Option(
            names = "--dry-run",
            description =
                    "Run upgrade check, and print the steps, with your commands if the file has"
                            + " any.")
    private boolean dryRun;

    @Option(
            names = "--until",
            paramLabel = "STEP",
            description =
                    "Pause after this step, such as prove, roll-1 in a cluster of 2.x, or soak in a"
                            + " cluster of 1.x. --dry-run lists the steps.")
    private @Nullable String until;

    @Option(
            names = "--yes",
            description =
                    "Take the steps that cannot be undone, such as FINALIZED, without asking.")
    private boolean yes;

    @Option(
            names = "--accept-missing",
            description =
                    "Continue even if more instances have stopped than allow-missing permits.")
    private boolean acceptMissing;

    @Option(
            names = "--restore-edits",
            description =
                    "Put back the weights, offline flags and service settings that the last run"
                            + " named as lost.")
    private boolean restoreEdits;

    @Option(
            names = "--take-over",
            description =
                    "Replace any other job of this cluster: release what it holds, and continue"
                            + " from the present state.")
    private boolean takeOver;

    @Option(
            names = "--work-dir",
            paramLabel = "DIR",
            description =
                    "Where a new job keeps its export, logs and report; default: upgrade-jobs"
                            + " beside FILE.")
    private @Nullable Path workDir;

    @Mixin private JournalOptions journals;

    int drive(CommandSpec verb, Purpose purpose) throws IOException, InterruptedException {
        return drive(verb, purpose, false);
    }

    void accept(String word) {
        common.accept(word);
    }

    int rollBack(CommandSpec verb) throws IOException, InterruptedException {
        return drive(verb, Purpose.UPGRADE, true);
    }

    private int drive(CommandSpec verb, Purpose purpose, boolean rollsBack)
            throws IOException, InterruptedException {
        try (Session session = common.open(verb)) {
            try {
                if (JobLauncher.isNeeded(session.file())) {
                    return launch(session, verb, purpose);
                }
                session.requireLogin();
                return runJobs(session, verb, purpose, rollsBack);
            } catch (StepFailedException refusal) {
                return session.printer().refusal(String.valueOf(refusal.getMessage()));
            }
        }
    }

    private int runJobs(Session session, CommandSpec verb, Purpose purpose, boolean rollsBack)
            throws IOException, StepFailedException, InterruptedException {
        try (OrderlyExit exit = new OrderlyExit()) {
            exit.watch();
            try {
                OptionalInt exitCode;
                do {
                    exitCode = runJob(session, verb, purpose, rollsBack);
                    takeOver = false;
                    acceptMissing = false;
                } while (exitCode.isEmpty());
                return exitCode.getAsInt();
            } catch (IOException
                    | StepFailedException
                    | InterruptedException
                    | RuntimeException e) {
                // each library reports an interrupt in its own way
                if (!exit.isRequested() && e instanceof StepFailedException) {
                    return session.printer()
                            .refusal(
                                    String.valueOf(e.getMessage()),
                                    session.observer().down(),
                                    session.file().nodes().size());
                } else if (!exit.isRequested()) {
                    throw e;
                }
                Thread.interrupted();
                return session.printer()
                        .interrupted(
                                session.observer().down(),
                                session.file().nodes().size(),
                                verb.qualifiedName() + " " + arguments(session));
            }
        }
    }

    /** What a later command needs in order to find the job again. */
    private String arguments(Session session) {
        return session.accepted().stream()
                .sorted()
                .map(key -> " --accept " + key)
                .collect(
                        Collectors.joining(
                                "",
                                session.source() + journals.again(),
                                common.language() == Language.EN
                                        ? ""
                                        : " --lang " + common.language().key()));
    }

    /** The Job has no terminal, so it pauses before FINALIZED, and the question is asked here. */
    private int launch(Session session, CommandSpec verb, Purpose purpose)
            throws IOException, StepFailedException, InterruptedException {
        if (workDir != null || !journals.again().isEmpty()) {
            throw new ParameterException(
                    verb.commandLine(),
                    "On Kubernetes the journal and the job's folder are on the driver's"
                            + " PersistentVolumeClaim. Leave out --work-dir, --journal and"
                            + " --journal-url");
        }
        UpgradeFile file = session.file();
        String question =
                Procedure.of(purpose, file.strategy())
                        .question(file)
                        .orElse(
                                file.hasMembers() && file.then().isEmpty()
                                        ? FINALIZE
                                        : REMAINING_STEPS);
        JobLauncher.Result result = common.launch(session, words(verb));
        if (result.exitCode() == UpgradePrinter.UNCONFIRMED
                && typesYes(question, common.language())) {
            yes = true;
            takeOver = false;
            acceptMissing = false;
            result = common.launch(session, words(verb));
        }
        return session.printer().relay(result);
    }

    /** This run's verb and options, for a Job. */
    private List<String> words(CommandSpec verb) {
        return Stream.of(
                        "upgrade",
                        verb.name().equals("upgrade") ? "" : verb.name(),
                        dryRun ? "--dry-run" : "",
                        until == null ? "" : "--until=" + until,
                        yes ? "--yes" : "",
                        acceptMissing ? "--accept-missing" : "",
                        restoreEdits ? "--restore-edits" : "",
                        takeOver ? "--take-over" : "")
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** Runs the job that is due. Returns no exit code if the next job of the route is to follow. */
    private OptionalInt runJob(Session whole, CommandSpec verb, Purpose purpose, boolean rollsBack)
            throws IOException, StepFailedException, InterruptedException {
        Path folders = workDir == null ? whole.jobs() : workDir;
        UpgradePrinter printer = whole.printer();
        UpgradeJob any = whole.job(folders);
        Optional<Job> unfinished = read(journals, any::unfinished);
        // before any server is read, since the platform resolves the names of containers
        Platform first = whole.platformForCheck();
        MemberTokens tokens = new MemberTokens(first.inspector());
        whole.cluster().useJobToken(tokens);
        Optional<InheritedJob> inherited =
                takeOver
                        ? Optional.of(any.inheritance(unfinished, first, whole.accepted()))
                        : Optional.empty();
        boolean upgrades = purpose == Purpose.UPGRADE && !rollsBack;
        Session due =
                whole.due(
                        takeOver ? inherited.flatMap(InheritedJob::job) : any.progress(unfinished),
                        read(journals, any::lastUpgrade),
                        upgrades);
        Session session =
                purpose == Purpose.UPGRADE ? due : due.with(due.file().forRestart(), Set.of());

        UpgradeJob job = session.job(folders);
        Admission admission =
                job.admission(
                        unfinished, inherited, session.platformForCheck(), session.accepted());
        Optional<JobProgress> planned =
                rollsBack ? Optional.of(admission.rollback()) : admission.begin(purpose);
        if (planned.isEmpty()) {
            return OptionalInt.of(
                    purpose == Purpose.SECURE
                            ? printer.nothingToSecure(job.securityLines(Optional.empty()))
                            : printer.handedOver(false, dryRun));
        }
        JobProgress progress = planned.get();
        List<Step> steps = steps(progress, verb);
        boolean changesNoServer = purpose == Purpose.HANDOVER && progress.steps().size() == 1;
        if (dryRun) {
            return OptionalInt.of(
                    changesNoServer
                            ? printer.handedOver(true, true)
                            : printer.plan(session.file(), steps));
        }
        Optional<String> question =
                Procedure.of(purpose, session.file().strategy())
                        .question(session.file())
                        .filter(text -> progress.done().isEmpty() && !changesNoServer && !yes);
        if (question.isPresent() && !typesYes(question.get(), common.language())) {
            return OptionalInt.of(printer.unconfirmed(question.get()));
        }
        if (unfinished.isEmpty() || takeOver) {
            requireWritable(folders);
            if (upgrades && session.file().hasMembers()) {
                tokens.issue(session.observer().state(), session.token());
            }
        }

        try (Journal journal = journals.open(System.getenv())) {
            UpgradeJob.Ending ending =
                    job.run(
                            journal,
                            unfinished,
                            progress,
                            session::platform,
                            options(session),
                            arguments(whole));
            Driver.Outcome outcome = ending.result().outcome();
            if (outcome == Driver.Outcome.UPGRADED && !session.file().then().isEmpty()) {
                if (until == null && ending.harm().isEmpty()) {
                    printer.jobEnded(ending);
                    return OptionalInt.empty();
                }
                ending =
                        new UpgradeJob.Ending(
                                ending.job(),
                                ending.result(),
                                ending.report(),
                                ending.harm(),
                                RunSummary.beforeNextJob(
                                        ending.summary(), session.file().then().get(0).release()));
            }

            return OptionalInt.of(
                    changesNoServer && outcome == Driver.Outcome.RESTARTED
                            ? printer.handedOver(true, false)
                            : printer.ending(
                                    ending, session.file().nodes().size(), arguments(whole)));
        }
    }

    private static void requireWritable(Path folders) throws StepFailedException {
        Path existing = folders.toAbsolutePath();
        while (existing != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (existing == null || !Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new StepFailedException(
                    folders + " cannot be written. Name another folder with --work-dir");
        }
    }

    /** Something that a journal may have. */
    interface Lookup<T> {
        Optional<T> in(Journal journal) throws IOException, StepFailedException;
    }

    /** Makes no journal, so that a dry run or a refusal leaves nothing behind. */
    static <T> Optional<T> read(JournalOptions journals, Lookup<T> lookup)
            throws IOException, StepFailedException {
        try (Journal journal = journals.openExisting(System.getenv())) {
            return lookup.in(journal);
        } catch (NoJournalException none) {
            return Optional.empty();
        } catch (JournalException broken) {
            throw new StepFailedException(String.valueOf(broken.getMessage()));
        }
    }

    /** The steps that this run would take. */
    private List<Step> steps(JobProgress progress, CommandSpec verb) {
        if (until == null) {
            return progress.remaining();
        }
        List<String> names = progress.steps().stream().map(Step::name).toList();
        int last =
                progress.position(until)
                        .orElseThrow(
                                () ->
                                        new ParameterException(
                                                verb.commandLine(),
                                                "--until %s is not a step of this run: %s"
                                                        .formatted(
                                                                until, String.join(", ", names))));
        return progress.remaining().subList(0, Math.max(0, last + 1 - progress.done().size()));
    }

    private Options options(Session session) {
        return new Options(
                Optional.ofNullable(until),
                acceptMissing,
                takeOver,
                preview -> confirms(preview, session.printer()),
                System.getProperty("user.name", "unknown"),
                Worker.here().host(),
                session.accepted(),
                step -> yes || typesYes(THIS_STEP, common.language()),
                restoreEdits);
    }

    private boolean confirms(OrderResult preview, UpgradePrinter printer) {
        StatusText.losses(preview).forEach(printer::progress);
        return yes || typesYes(FINALIZE, common.language());
    }

    // from Java 22 on there may be a console without a terminal, whose input then simply ends
    @SuppressWarnings("SystemConsoleNull")
    static boolean typesYes(String warning, Language language) {
        Console console = System.console();
        if (console == null) {
            return false;
        }
        ProgressTimer.asking();
        // on another thread, because Ctrl-C does not interrupt a read from the terminal
        try {
            String answer =
                    CompletableFuture.supplyAsync(
                                    () ->
                                            console.readLine(
                                                    "%s ",
                                                    language.translate(
                                                            warning + " Type yes to continue:")))
                            .get();
            return answer != null && answer.strip().equalsIgnoreCase("yes");
        } catch (InterruptedException | ExecutionException noAnswer) {
            return false;
        } finally {
            ProgressTimer.answered();
        }
    }
}
