package dev.catamaran.server.health;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand.MarkHealth;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.health.HealthStatus.Counts;
import dev.catamaran.server.stack.WriteResult;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks this member's share of the persistent instances and has the primary note whose health
 * changed. One thread decides; it never blocks. While the member may not write, nothing is checked.
 */
public final class HealthChecks implements AutoCloseable {

    /** Time between two looks at what is due. */
    private static final long LOOK_MS = 50;

    /** Time between two looks at who is in the cluster and what it holds. */
    private static final long SHARE_MS = 1_000;

    /**
     * A look at what the cluster holds goes through all of it, and while clients write there is
     * always something new: it takes no more than a fiftieth of the time.
     */
    private static final int SHARE_OF_TIME = 50;

    /** Longest time in which a new instance is not noticed. */
    private static final long LONGEST_SHARE_MS = 10_000;

    /** Checks begun at one look: 2,000 in a second at most, so that checks never starve clients. */
    static final int MOST_AT_ONCE = 100;

    /** Checks under way; each holds a connection for half a second at the longest, mostly. */
    static final int MOST_RUNNING = 1_000;

    /** Changes under way; when a whole network fails, the rest is asked for again later. */
    static final int MOST_CHANGES = 64;

    private static final Logger LOG = LoggerFactory.getLogger(HealthChecks.class);

    private final CheckReach reach;
    private final Supplier<Optional<CheckDuty>> duties;
    private final Function<MarkHealth, CompletableFuture<WriteResult>> writes;
    private final Predicate<InstanceRecord> isHealthy;
    private final ScheduledExecutorService thread;
    private final Probers probers;
    private final CheckSchedule schedule;
    private final Set<InstanceKey> changing = new HashSet<>();
    private final Map<String, Long> begun = new ConcurrentHashMap<>();
    private Optional<CheckDuty> duty = Optional.empty();

    /** Of which duty the share is; its records may be a few seconds old. */
    private Optional<CheckDuty> shared = Optional.empty();

    private CheckShare share = CheckShare.NONE;
    private Counts counts = Counts.ZERO;
    private long nextDutyMs;
    private long nextShareMs;
    private int running;
    private volatile HealthStatus status;

    /**
     * Checks; call {@link #start()} when the member is up.
     *
     * @param reach which instances may be knocked at
     * @param duties what there is to check now; empty while this member may not write
     * @param writes has the primary note an instance's health
     */
    public HealthChecks(
            CheckReach reach,
            Supplier<Optional<CheckDuty>> duties,
            Function<MarkHealth, CompletableFuture<WriteResult>> writes) {
        this(reach, duties, writes, InstanceRecord::healthy);
    }

    /**
     * Checks whose results may be noted outside the stack.
     *
     * @param isHealthy the health that is noted for a stored instance
     */
    public HealthChecks(
            CheckReach reach,
            Supplier<Optional<CheckDuty>> duties,
            Function<MarkHealth, CompletableFuture<WriteResult>> writes,
            Predicate<InstanceRecord> isHealthy) {
        this.isHealthy = isHealthy;
        this.reach = requireNonNull(reach, "reach is null");
        this.duties = requireNonNull(duties, "duties is null");
        this.writes = requireNonNull(writes, "writes is null");
        this.status = HealthStatus.none(reach);
        this.schedule = new CheckSchedule(CheckRules.of(SwitchRecord.DEFAULTS), new Random());
        ThreadFactory threads =
                task -> {
                    Thread made = new Thread(task, "health-checks");
                    made.setDaemon(true);
                    return made;
                };
        this.thread = Executors.newSingleThreadScheduledExecutor(threads);
        this.probers = new Probers(threads);
    }

    /** Begins to check, unless it must not at all. */
    public void start() {
        LOG.info("health-checks reach={}", reach);
        if (reach != CheckReach.NONE) {
            thread.scheduleWithFixedDelay(this::look, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
            thread.scheduleWithFixedDelay(probers::closeIdle, 1, 1, TimeUnit.MINUTES);
        }
    }

    /** What it does, as of the last look. */
    public HealthStatus status() {
        return status;
    }

    /** The number of checks of a type, such as {@code TCP}, since the start. */
    public long begun(String type) {
        return begun.getOrDefault(type, 0L);
    }

    /** One look that fails must not be the last. */
    private void look() {
        try {
            long nowMs = nowMs();
            if (nowMs >= nextDutyMs) {
                nextDutyMs = nowMs + SHARE_MS;
                refresh(nowMs);
            }
            int room = Math.min(MOST_AT_ONCE, MOST_RUNNING - running);
            for (CheckTarget target : schedule.due(nowMs, room)) {
                begin(target);
            }
            status =
                    new HealthStatus(
                            reach,
                            duty.isPresent(),
                            schedule.size(),
                            share.outOfReach(),
                            running,
                            schedule.lateMs(nowMs),
                            counts);
        } catch (RuntimeException broken) {
            LOG.error("health-check-look-failed because=\"{}\"", broken.toString(), broken);
        }
    }

    private void refresh(long nowMs) {
        Optional<CheckDuty> now = duties.get();
        duty = now;
        boolean onlyRecords = now.isPresent() && shared.filter(now.get()::sharesWorkAs).isPresent();
        if (now.equals(shared) || (onlyRecords && nowMs < nextShareMs)) {
            return;
        }
        CheckRules rules =
                CheckRules.of(now.map(CheckDuty::switches).orElse(SwitchRecord.DEFAULTS));
        share = now.map(one -> CheckShare.of(one, rules, reach)).orElse(CheckShare.NONE);
        schedule.assign(share.targets(), rules, nowMs);
        shared = now;
        nextShareMs = nowMs + pauseMs(nowMs() - nowMs);
    }

    /** Time until records that have changed are looked at again. */
    static long pauseMs(long tookMs) {
        return Math.min(LONGEST_SHARE_MS, Math.max(SHARE_MS, SHARE_OF_TIME * tookMs));
    }

    private void begin(CheckTarget target) {
        running++;
        begun.merge(target.checker().type(), 1L, Long::sum);
        probers.probe(target)
                .whenComplete((evidence, failure) -> post(() -> ended(target, evidence, failure)));
    }

    private void post(Runnable step) {
        try {
            thread.execute(step);
        } catch (RejectedExecutionException e) {
            // the member stops
        }
    }

    private void ended(CheckTarget target, Evidence given, Throwable failure) {
        running--;
        Evidence evidence =
                failure == null
                        ? given
                        : new Evidence(Evidence.Verdict.NOT_ASKED, 0, failure.toString());
        counts = counts.ended(evidence.verdict());
        Optional<InstanceRecord> known = duty.flatMap(now -> find(now, target.key()));
        boolean healthy = known.map(isHealthy::test).orElse(true);
        schedule.ended(target, evidence, healthy, nowMs())
                .ifPresent(change -> change(change, evidence));
    }

    /** Looks again whether it is still this member's to say; the world may have moved meanwhile. */
    private void change(MarkHealth change, Evidence evidence) {
        boolean wanted =
                duties.get()
                        .filter(now -> CheckShare.isOwn(now, change.key()))
                        .flatMap(now -> find(now, change.key()))
                        .filter(known -> isHealthy.test(known) != change.healthy())
                        .isPresent();
        if (!wanted || changing.size() >= MOST_CHANGES || !changing.add(change.key())) {
            return;
        }
        writes.apply(change)
                .whenComplete(
                        (result, failure) ->
                                post(
                                        () ->
                                                written(
                                                        change,
                                                        evidence,
                                                        failure == null
                                                                ? result
                                                                : new WriteResult.Unknown(
                                                                        failure.toString()))));
    }

    private void written(MarkHealth change, Evidence evidence, WriteResult result) {
        changing.remove(change.key());
        counts = counts.written(result instanceof WriteResult.Done);
        LOG.info(
                "instance={} healthy={} because=\"{}\" written=\"{}\"",
                change.key(),
                change.healthy(),
                evidence.because(),
                result);
    }

    private static Optional<InstanceRecord> find(CheckDuty duty, InstanceKey key) {
        return duty.table().entry(key.service()).map(entry -> entry.instances().get(key));
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Ends all checks; what they would have said is lost. */
    @Override
    public void close() {
        thread.shutdownNow();
        probers.close();
    }
}
