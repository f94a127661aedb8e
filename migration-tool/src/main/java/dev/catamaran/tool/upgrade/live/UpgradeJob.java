package dev.catamaran.tool.upgrade.live;

import dev.catamaran.tool.job.Claim;
import dev.catamaran.tool.job.ClaimAttempt;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.JobState;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.LeaseKeeper;
import dev.catamaran.tool.job.Worker;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.callers.TrialNotes;
import dev.catamaran.tool.upgrade.driver.Admission;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.driver.InheritedJob;
import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.hold.Holds;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.language.Language;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.port.ClusterClient;
import dev.catamaran.tool.upgrade.port.OwnDefinition;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.GitIgnore;
import dev.catamaran.tool.upgrade.report.UpgradeReport;
import dev.catamaran.tool.upgrade.report.UserVisibleChanges;
import dev.catamaran.tool.upgrade.task.Options;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A run of the driver as a job in the journal. A cluster has one unfinished job at most, found by
 * its addresses, and a rollback goes on in the job that it undoes.
 *
 * @param source the upgrade file
 * @param folders holds a folder for each job
 * @param version the tool's, for the export and the report
 * @param language that of the report
 */
public record UpgradeJob(
        Observer observer,
        ClusterClient client,
        Path source,
        Path folders,
        String version,
        Language language) {

    public UpgradeJob(
            Observer observer, ClusterClient client, Path source, Path folders, String version) {
        this(observer, client, source, folders, version, Language.EN);
    }

    public static final String VERB = "upgrade";

    /** The job's argument that names its upgrade file. */
    public static final String FILE = "file";

    private static final String CLUSTER = "cluster";
    private static final String FOLDER = "folder";
    private static final String LAYOUT = "layout";
    private static final int MAX_JOBS = 10_000;

    /**
     * How a run ended, and where its report is.
     *
     * @param harm what the watcher took for harm, in any run of the job
     */
    public record Ending(
            String job,
            Driver.Result result,
            Optional<Path> report,
            List<String> harm,
            List<String> summary) {}

    /**
     * This cluster's unfinished job.
     *
     * @throws StepFailedException if another driver runs it now
     */
    public Optional<Job> unfinished(Journal journal) throws IOException, StepFailedException {
        Set<JobState> open = Set.of(JobState.QUEUED, JobState.RUNNING, JobState.FAILED);
        Optional<Job> job = jobs(journal, open).findFirst();
        if (job.isPresent() && job.get().state() == JobState.RUNNING && job.get().claim().live()) {
            throw held(job.get());
        }
        return job;
    }

    /** The last upgrade of this cluster that has ended, unless it was rolled back. */
    public Optional<JobSpec> lastUpgrade(Journal journal) throws IOException {
        for (Job job :
                jobs(journal, Set.of(JobState.DONE))
                        .sorted(Comparator.comparing(Job::id).reversed())
                        .toList()) {
            Optional<JobProgress> upgrade =
                    progress(Optional.of(job)).filter(one -> !one.spec().keepsRelease());
            if (upgrade.isPresent()) {
                return upgrade.filter(one -> !one.rollback() && one.current().isEmpty())
                        .map(JobProgress::spec);
            }
        }
        return Optional.empty();
    }

    /** Empty if the job's driver was killed before it saved any. */
    public Optional<JobProgress> progress(Optional<Job> job) throws IOException {
        return job.isEmpty()
                ? Optional.empty()
                : JournalStore.progress(job.get(), folder(job.get()), observer.addresses().size());
    }

    private static StepFailedException held(Job job) {
        return new StepFailedException(
                ("another driver has locked this cluster: job %s, run by %s. If that process is"
                                + " dead, try again after %s")
                        .formatted(
                                job.id(),
                                job.claim().worker(),
                                Instant.ofEpochMilli(job.claim().leaseUntilMs())));
    }

    private String layout() {
        return observer.file().hosts().filter(Hosts::inPlace).isPresent()
                ? Hosts.IN_PLACE
                : Hosts.SEPARATE;
    }

    private String cluster() {
        return String.join(",", new TreeSet<>(observer.file().addresses()));
    }

    /** What a run with {@code --take-over} inherits. It changes no server. */
    public InheritedJob inheritance(
            Optional<Job> unfinished, Platform platform, Set<String> accepted)
            throws IOException, StepFailedException, InterruptedException {
        return InheritedJob.find(observer, platform.inspector(), known(unfinished), accepted);
    }

    private Optional<Admission.Unfinished> known(Optional<Job> job) throws IOException {
        return progress(job)
                .map(progress -> new Admission.Unfinished(job.orElseThrow().id(), progress));
    }

    /** Closes a job of which the cluster has no trace, as after a take-over on another machine. */
    public boolean closeIfSuperseded(Journal journal, Job job, Platform platform)
            throws IOException, StepFailedException, InterruptedException {
        // the rollback of a single server takes no lock, and 0.5.0 shared no progress
        boolean mayBeHidden =
                observer.file().replacement().hasOutage()
                        && known(Optional.of(job))
                                .filter(one -> one.progress().rollback())
                                .isPresent();
        if (mayBeHidden
                || !observer.isSurelyUnlocked()
                || platform.inspector().readProgress().isPresent()) {
            return false;
        }
        claim(journal, job.id(), Optional.of(job))
                .finish(JobState.DONE, "", "ended by another job");
        observer.log().accept("closed job %s, which another job has ended".formatted(job.id()));
        return true;
    }

    /** What decides where a run begins. It changes no server. */
    public Admission admission(
            Optional<Job> unfinished,
            Optional<InheritedJob> takeOver,
            Platform platform,
            Set<String> accepted)
            throws IOException, StepFailedException {
        if (unfinished.isPresent()) {
            String id = unfinished.get().id();
            String began = unfinished.get().arguments().getOrDefault(LAYOUT, Hosts.SEPARATE);
            if (takeOver.isEmpty() && !began.equals(layout())) {
                throw new StepFailedException(
                        "job %s has not ended, and began with another layout. Use the file that it began with, which has layout: %s"
                                .formatted(id, began));
            }
        }
        observer.log().accept("checking the cluster");
        return new Admission(observer, platform.inspector(), known(unfinished), takeOver, accepted);
    }

    /**
     * Claims the job, or makes one, and runs the driver.
     *
     * @param commands makes the runner of commands for the job's folder
     * @param arguments those with which a command finds the job again
     * @throws StepFailedException if another driver was quicker
     */
    public Ending run(
            Journal journal,
            Optional<Job> unfinished,
            JobProgress progress,
            Function<Path, Platform> commands,
            Options options,
            String arguments)
            throws IOException, StepFailedException {
        boolean resumes = unfinished.isPresent() && !options.takeOver();
        String id = resumes ? unfinished.orElseThrow().id() : create(journal, options);
        Claim claim = claim(journal, id, resumes ? unfinished : Optional.empty());
        Job job = journal.job(id).orElseThrow();
        Path folder = folder(job);
        GitIgnore.protect(folder, List.of());
        for (Path earlier : folders(journal)) {
            GitIgnore.protect(earlier, List.of());
        }
        JournalStore store = JournalStore.of(job, claim, folder, version);
        store.save(progress);
        if (unfinished.isPresent() && !resumes) {
            claim(journal, unfinished.get().id(), unfinished)
                    .finish(JobState.DONE, "", "taken over by job " + id);
        }
        observer.log().accept((resumes ? "resuming job " : "job ") + id + ", files in " + folder);
        Platform platform = commands.apply(folder);
        Driver.Result result;
        try (LeaseKeeper lease = new LeaseKeeper(claim)) {
            lease.start();
            result =
                    new Driver(
                                    observer,
                                    client,
                                    Holds.OF_DRIVER,
                                    platform,
                                    store,
                                    progress,
                                    options)
                            .run();
        }
        finish(claim, result);
        List<Event> events = store.timeline();
        boolean upgraded = result.outcome() == Driver.Outcome.UPGRADED;
        List<String> left =
                progress.spec().keepsRelease()
                        ? List.of()
                        : platform.inspector().leftBehind(upgraded);
        List<String> lines = new ArrayList<>();
        if (upgraded) {
            TrialNotes trial = TrialNotes.of(folder);
            lines.addAll(UserVisibleChanges.lines(result.progress().spec(), events, lacksOldApi()));
            lines.addAll(trial.summaryLines(this::metrics));
            trial.unconfirmed().forEach(note -> events.add(Event.of(0, Event.Kind.NOTE, note)));
        }
        if (upgraded
                || result.outcome() == Driver.Outcome.SECURED
                || result.outcome() == Driver.Outcome.ROLLED_BACK) {
            lines.addAll(securityLines(store.read(Saved.SECURITY)));
        }
        lines.addAll(upgraded ? summaryLines(platform) : List.of());
        if (progress.spec().purpose() == JobSpec.Purpose.HANDOVER
                && result.progress().current().isEmpty()) {
            lines.add("Handover:  complete. " + OwnDefinition.HANDED_OVER);
        }
        UpgradeReport report =
                new UpgradeReport(
                        id, observer.file().addresses(), result, events, left, lines, arguments);
        return new Ending(id, result, write(report, folder), report.harm(), report.summary());
    }

    /** False also if the server cannot be asked, since the summary then claims nothing. */
    private boolean lacksOldApi() {
        try {
            return !client.usage().servesOldApi(observer.addresses().get(0));
        } catch (IOException unknown) {
            return false;
        }
    }

    /** The first server's page for Prometheus; empty if it cannot be read. */
    private String metrics() {
        try {
            return client.usage().metrics(observer.addresses().get(0));
        } catch (IOException unknown) {
            return "";
        }
    }

    /** The summary's lines on the known holes that are closed, and those that are open now. */
    public List<String> securityLines(Optional<SecurityState> before) {
        try {
            return observer.security().summaryLines(before);
        } catch (IOException e) {
            return List.of("Security:  unknown; ask catamaran doctor. " + e.getMessage());
        }
    }

    private static List<String> summaryLines(Platform platform) {
        try {
            return platform.inspector().summaryLines();
        } catch (IOException e) {
            return List.of("Warning:   the state of the servers cannot be read: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private static Path folder(Job job) {
        return Path.of(job.arguments().getOrDefault(FOLDER, ""), job.id());
    }

    /** The folders of this cluster's jobs, as far as they are on this machine. */
    public List<Path> folders(Journal journal) throws IOException {
        return jobs(journal, Set.of(JobState.values()))
                .map(UpgradeJob::folder)
                .filter(Files::isDirectory)
                .toList();
    }

    private Stream<Job> jobs(Journal journal, Set<JobState> states) throws IOException {
        return journal.jobs(states, MAX_JOBS).stream()
                .filter(one -> one.verb().equals(VERB))
                .filter(one -> cluster().equals(one.arguments().get(CLUSTER)));
    }

    private String create(Journal journal, Options options) throws IOException {
        TreeMap<String, String> arguments = new TreeMap<>();
        arguments.put(CLUSTER, cluster());
        arguments.put(FILE, source.toAbsolutePath().toString());
        arguments.put(FOLDER, folders.toAbsolutePath().toString());
        observer.file().hosts().ifPresent(hosts -> arguments.put(LAYOUT, layout()));
        return journal.create(VERB, options.operator(), options.host(), arguments);
    }

    /** The progress was read before the claim, so nobody may have run the job in between. */
    private static Claim claim(Journal journal, String id, Optional<Job> seen)
            throws IOException, StepFailedException {
        ClaimAttempt attempt = journal.claim(id, Worker.here().text());
        Job now = journal.job(id).orElseThrow();
        if (attempt instanceof ClaimAttempt.Claimed claimed) {
            if (seen.isEmpty() || seen.get().plan().equals(now.plan())) {
                return claimed.claim();
            }
            claimed.claim().release();
        }
        throw held(now);
    }

    private void finish(Claim claim, Driver.Result result) {
        JobState state =
                switch (result.outcome()) {
                    case UPGRADED, ROLLED_BACK, RESTARTED, SECURED -> JobState.DONE;
                    case PAUSED, UNCONFIRMED, INTERRUPTED -> JobState.QUEUED;
                    case REFUSED -> JobState.REFUSED;
                    case FAILED, UNDONE -> JobState.FAILED;
                };
        String outcome = result.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        String detail = result.message().isEmpty() ? outcome : outcome + ": " + result.message();
        try {
            claim.finish(state, "", detail);
        } catch (IOException e) {
            // the embedded journal closes by itself when the process is told to end
            if (result.outcome() != Driver.Outcome.INTERRUPTED) {
                observer.log().accept("the journal did not take the outcome: " + e.getMessage());
            }
        }
    }

    private Optional<Path> write(UpgradeReport report, Path folder) {
        Path page = folder.resolve("report.html");
        try {
            Files.writeString(page, report.html(version, Instant.now(), language));
            return Optional.of(page);
        } catch (IOException e) {
            observer.log().accept("the report cannot be written: " + e.getMessage());
            return Optional.empty();
        }
    }
}
