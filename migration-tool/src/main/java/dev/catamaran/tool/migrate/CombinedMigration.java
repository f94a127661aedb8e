package dev.catamaran.tool.migrate;

import dev.catamaran.tool.config.ConfigMigration;
import dev.catamaran.tool.config.ConfigReport;
import dev.catamaran.tool.config.ConfigServer;
import dev.catamaran.tool.config.ConfigSource;
import dev.catamaran.tool.job.Claim;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.LeaseKeeper;
import dev.catamaran.tool.job.LostClaimException;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.UnreachableException;
import dev.catamaran.tool.migrate.MigrationReport.Verdict;
import dev.catamaran.tool.model.config.Part;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Carries all parts that {@code --include} names, as one job. Every part is checked before the
 * first write. Namespaces and configs go first, so that naming finds the namespaces with their
 * names. Users go last, because they may change the password that the run logs in with.
 */
public final class CombinedMigration {

    /**
     * How a run ended.
     *
     * @param overall the verdict on all parts, with the counts and lists of naming
     * @param configuration empty for naming alone, or if the run ended before it had a plan
     */
    public record Report(MigrationReport overall, Optional<ConfigReport> configuration) {}

    private interface Work {
        MigrationReport run(ConfigMigration configs) throws IOException;
    }

    private final MigrationSettings settings;
    private final Scope scope;
    private final Progress progress;
    private final long startNanos = System.nanoTime();
    private boolean writing;

    public CombinedMigration(MigrationSettings settings, Scope scope, Progress progress) {
        this.settings = settings;
        this.scope = scope;
        this.progress = progress;
    }

    /** What a run would write; writes nothing. */
    public Report dryRun(Optional<Journal> journal) {
        Migration naming = naming(journal);
        if (!scope.include().hasConfiguration()) {
            return new Report(naming.dryRun(), Optional.empty());
        }
        return prepared(
                "",
                true,
                configs -> {
                    MigrationReport checked = check(configs, naming, true);
                    String writes =
                            "%d writes of %s are needed"
                                    .formatted(configs.report().planned(), partsOf(configs));
                    return checked.verdict() == Verdict.DRY_RUN
                            ? checked.concluded(Verdict.DRY_RUN, join(writes, checked.because()))
                            : checked;
                });
    }

    /** Runs the job of this claim from wherever it is, and ends it in the journal. */
    public Report run(Journal journal, Claim claim, Job job) throws IOException {
        Migration naming = naming(Optional.of(journal));
        if (!scope.include().hasConfiguration()) {
            return new Report(naming.run(claim, job, journal.steps(job.id())), Optional.empty());
        }
        try (LeaseKeeper lease = new LeaseKeeper(claim)) {
            lease.start();
            Report report =
                    prepared(
                            job.id(),
                            false,
                            configs -> {
                                // a resumed naming plan knows its own unfinished writes
                                MigrationReport checked =
                                        check(configs, naming, job.plan().isEmpty());
                                return checked.verdict() == Verdict.DRY_RUN
                                        ? carry(configs, naming, journal, claim, lease)
                                        : checked;
                            });
            MigrationReport overall = report.overall();
            boolean resumed = job.claim().fence() > 1;
            claim.finish(
                    Migration.state(overall.verdict(), resumed),
                    overall.digests().reached(),
                    overall.because());
            return report;
        } catch (LostClaimException e) {
            return new Report(
                    MigrationReport.early(Verdict.UNKNOWN, e.getMessage()).of(job.id()),
                    Optional.empty());
        }
    }

    private Migration naming(Optional<Journal> journal) {
        Migration migration = new Migration(settings, progress);
        return journal.map(migration::remembering).orElse(migration);
    }

    /** Reads both sides, hands the plan to the work, and turns a failure into a verdict. */
    private Report prepared(String jobId, boolean dryRun, Work work) {
        Optional<ConfigReport> configuration = Optional.empty();
        MigrationReport overall;
        Access access = settings.toAccess();
        try (ConfigSource from = Scope.open(settings.from(), settings.fromAccess(), scope.from());
                ConfigServer to =
                        ConfigServer.connect(
                                settings.to(),
                                access.credentials(),
                                scope.to(),
                                access.parallel());
                ConfigMigration configs =
                        ConfigMigration.prepare(from, to, configSettings(dryRun), progress)) {
            try {
                overall = work.run(configs);
            } finally {
                configuration = Optional.of(configs.report());
            }
        } catch (IOException e) {
            overall = failed(e, jobId);
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        return new Report(overall.of(jobId).taking(millis), configuration);
    }

    private ConfigMigration.Settings configSettings(boolean dryRun) {
        return new ConfigMigration.Settings(
                settings.from().toString(),
                scope.include(),
                settings.onConflict(),
                settings.leaveBehind(),
                settings.perSecond(),
                dryRun);
    }

    private MigrationReport failed(IOException e, String jobId) {
        if (writing) {
            return MigrationReport.early(
                    e instanceof UnreachableException ? Verdict.UNKNOWN : Verdict.FAILED,
                    e.getMessage() + ". What was written stays. " + resume(jobId));
        }
        return e instanceof RefusedException
                ? MigrationReport.early(Verdict.REFUSED, e.getMessage())
                : MigrationReport.early(
                        Verdict.FAILED, e.getMessage() + ". Nothing was written by this run");
    }

    /** The verdict is {@code DRY_RUN} if no part objects. */
    private MigrationReport check(ConfigMigration configs, Migration naming, boolean alsoNaming) {
        MigrationReport checked =
                alsoNaming && scope.include().has(Part.NAMING)
                        ? naming.dryRun()
                        : MigrationReport.early(Verdict.DRY_RUN, "");
        Optional<String> refusal = configs.refusal();
        if (refusal.isEmpty()) {
            return checked;
        }
        return checked.verdict() == Verdict.DRY_RUN
                ? MigrationReport.early(Verdict.REFUSED, refusal.get())
                : checked.concluded(Verdict.REFUSED, join(refusal.get(), checked.because()));
    }

    private MigrationReport carry(
            ConfigMigration configs,
            Migration naming,
            Journal journal,
            Claim claim,
            LeaseKeeper lease)
            throws IOException {
        boolean hasNaming = scope.include().has(Part.NAMING);
        if (!hasNaming) {
            journalPlan(claim, configs.report());
        }
        writing = true;
        configs.carryConfigs(lease::check);
        MigrationReport report = MigrationReport.early(Verdict.DONE, "");
        if (configs.differences() == 0 && hasNaming) {
            Job job = journal.job(claim.jobId()).orElseThrow();
            report = naming.run(claim, job, journal.steps(job.id()), lease);
            if (report.verdict() != Verdict.DONE) {
                return report.concluded(
                        report.verdict() == Verdict.REFUSED ? Verdict.FAILED : report.verdict(),
                        "the parts before naming are carried, and naming is not: "
                                + report.because());
            }
        }
        if (configs.differences() == 0) {
            configs.carryUsers(lease::check);
        }
        if (configs.differences() > 0) {
            return report.concluded(
                    Verdict.FAILED,
                    "%d differences stayed at the target, and later parts were not begun. Look at them. %s"
                            .formatted(configs.differences(), resume(claim.jobId())));
        }
        return report.concluded(Verdict.DONE, join(done(configs), report.because()));
    }

    private static String done(ConfigMigration configs) {
        ConfigReport report = configs.report();
        long exceptions = report.conflicts().count() + report.lost().count();
        return "the "
                + partsOf(configs)
                + " were read back and are equal"
                + (exceptions == 0 ? "" : ", but for the " + exceptions + " listed above");
    }

    private record Plan(String include, long writes, long kept) {}

    private void journalPlan(Claim claim, ConfigReport report) throws IOException {
        Plan plan = new Plan(scope.include().toString(), report.planned(), report.kept());
        claim.plan(
                JsonMapper.shared().writeValueAsString(plan),
                new Job.Digests(report.digest(), "", ""),
                List.of());
    }

    private static String partsOf(ConfigMigration configs) {
        return configs.parts().stream().map(Part::toString).collect(Collectors.joining(", "));
    }

    private static String join(String configuration, String naming) {
        return Stream.of(configuration, naming)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; naming: "));
    }

    private static String resume(String jobId) {
        return "Resume: catamaran jobs resume " + jobId;
    }
}
