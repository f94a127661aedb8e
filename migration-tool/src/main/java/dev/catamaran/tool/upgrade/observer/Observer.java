package dev.catamaran.tool.upgrade.observer;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.model.UpgradeLock;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.ClusterReader;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the cluster and waits for it. Changes go through a {@link RunningJob}.
 *
 * @param log takes the lines of progress
 * @param alarm can end any wait
 */
public record Observer(
        UpgradeFile file, ClusterReader cluster, Ticker ticker, Consumer<String> log, Alarm alarm) {

    private static final Duration POLL = Duration.ofSeconds(1);

    /** A passing failure gets this long, even where the caller does not wait. */
    private static final long LEAST_WAIT_MS = 2_000;

    /** A shorter wait is not mentioned. */
    private static final long NOTABLE_WAIT_MS = 15_000;

    /** A server starts within this time, so a shorter wait is no sign of trouble. */
    private static final long USUAL_WAIT_MS = 90_000;

    /** A condition that is waited for. */
    public interface Check {

        /** Why it does not hold yet; empty once it does. An I/O failure counts as a reason. */
        List<String> problems() throws IOException, StepFailedException, InterruptedException;
    }

    /** Watches the cluster while the driver waits. */
    public interface Alarm {
        /** Throws if the step must not go on. */
        void raise() throws StepFailedException;

        /** Takes the check that is unmet now; empty once it is met. */
        default void waitingFor(String check) {}
    }

    public Observer(UpgradeFile file, ClusterReader cluster, Ticker ticker, Consumer<String> log) {
        this(file, cluster, ticker, log, () -> {});
    }

    public Observer with(Alarm other) {
        return new Observer(file, cluster, ticker, log, other);
    }

    /** Lets time pass, unless the alarm is raised. */
    public void pause(Duration duration) throws StepFailedException, InterruptedException {
        long end = ticker.nowMs() + duration.toMillis();
        for (long left = duration.toMillis(); left > 0; left = end - ticker.nowMs()) {
            ticker.pause(Duration.ofMillis(Math.min(left, POLL.toMillis())));
            alarm.raise();
        }
    }

    /** Logs a line of the current step's progress. */
    public void say(String text) {
        log.accept("  " + text);
    }

    public long nowMs() {
        return ticker.nowMs();
    }

    public List<String> addresses() {
        return file.addresses();
    }

    /** Logs a problem that does not stop the step. */
    public void warn(String problem) {
        log.accept("  warning: " + problem);
    }

    public ClusterState state() {
        return new ClusterState(file.addresses().stream().map(cluster::node).toList());
    }

    /** The servers that do not answer, each asked twice. */
    public List<String> down() {
        Predicate<String> silent = address -> cluster.node(address).runs(Software.NONE);
        return addresses().stream().filter(silent.and(silent)).toList();
    }

    /** Waits for a condition, for as long as a gate may take. */
    public void await(String what, Check check) throws StepFailedException, InterruptedException {
        await(what, file.times().gate(), check);
    }

    public void await(String what, Duration limit, Check check)
            throws StepFailedException, InterruptedException {
        List<String> problems = poll(what, limit, check);
        if (!problems.isEmpty()) {
            throw new StepFailedException(
                    "waited " + limit.toSeconds() + " s for " + what, problems);
        }
    }

    /** Waits until the cluster's state has no problems, and returns that state. */
    public ClusterState awaitState(String what, Function<ClusterState, List<String>> problems)
            throws StepFailedException, InterruptedException {
        List<ClusterState> last = new ArrayList<>();
        await(
                what,
                () -> {
                    last.clear();
                    last.add(state());
                    return problems.apply(last.get(0));
                });
        return last.get(0);
    }

    /** Waits for a condition that the step can do without, and returns whether it held. */
    public boolean awaitOrWarn(String what, Duration limit, Check check, String consequence)
            throws StepFailedException, InterruptedException {
        List<String> problems = poll(what, limit, check);
        if (!problems.isEmpty()) {
            warn(consequence + ": " + problems.get(0));
        }
        return problems.isEmpty();
    }

    /** Repeats a check until it holds or the time is up, and returns its last problems. */
    public List<String> poll(String what, Duration limit, Check check)
            throws StepFailedException, InterruptedException {
        long began = ticker.nowMs();
        long lastLoggedMs = began;
        String logged = "";
        List<String> lastRead = List.of();
        for (int attempt = 1; ; attempt++) {
            alarm.raise();
            List<String> problems;
            long askedMs = ticker.nowMs();
            long pauseMs = POLL.toMillis();
            try {
                problems = check.problems();
                lastRead = problems;
                // a quick check is repeated soon, but keeps the servers busy for a third at most
                pauseMs = Math.min(pauseMs, 2 * (ticker.nowMs() - askedMs));
            } catch (IOException e) {
                // a reading that fails must not hide what the one before it found
                problems =
                        Stream.concat(Stream.of(String.valueOf(e.getMessage())), lastRead.stream())
                                .toList();
            }
            long now = ticker.nowMs();
            alarm.waitingFor(problems.isEmpty() ? "" : what + ": " + problems.get(0));
            // one reading of a large cluster can outlast the limit, and proves no difference
            if (problems.isEmpty()
                    || (now - began >= Math.max(limit.toMillis(), LEAST_WAIT_MS) && attempt >= 3)) {
                return problems;
            }
            String message =
                    now - began < USUAL_WAIT_MS
                            ? "  waiting for %s (up to %d s)".formatted(what, limit.toSeconds())
                            : "  still waiting for %s: %s".formatted(what, problems.get(0));
            if (now - lastLoggedMs >= NOTABLE_WAIT_MS && !message.equals(logged)) {
                lastLoggedMs = now;
                logged = message;
                log.accept(message);
            }
            ticker.pause(Duration.ofMillis(Math.max(pauseMs, ticker.shortestPoll().toMillis())));
        }
    }

    /** Waits until a node can be read, and returns what it shows. */
    public Inventory inventory(String address) throws StepFailedException, InterruptedException {
        return inventory(address, file.times().gate());
    }

    public Inventory inventory(String address, Duration limit)
            throws StepFailedException, InterruptedException {
        return retry("the records of " + address, limit, () -> cluster.inventory(address));
    }

    /** The holes that any server has open. */
    public SecurityState security() throws IOException {
        return SecurityState.ofAny(
                Parallel.map(addresses(), addresses().size(), cluster::security));
    }

    /** What every node shows. */
    public Collection<Inventory> inventories() throws IOException {
        return cluster.inventories(file.addresses()).values();
    }

    /**
     * A check that all nodes hold the same records and list the same instances of a baseline.
     *
     * @param further finds other problems in each reading
     */
    public Check agreement(
            Baseline before, Function<Map<String, Inventory>, List<String>> further) {
        return agreement(file.addresses(), before, further);
    }

    /** The same among some nodes. */
    public Check agreement(
            List<String> nodes,
            Baseline before,
            Function<Map<String, Inventory>, List<String>> further) {
        return new AgreementCheck(this, nodes, before, further);
    }

    /** A call to the servers that may fail for a moment. */
    public interface Call<T> {
        T get() throws IOException, InterruptedException;
    }

    /** Calls that have no result. */
    public interface Action {
        void run() throws IOException, InterruptedException;

        /** A check that holds once the calls succeed. */
        default Check asCheck() {
            return () -> {
                run();
                return List.of();
            };
        }
    }

    /** Repeats a call until it succeeds, for as long as a gate may take, and returns its result. */
    public <T> T retry(String what, Call<T> call) throws StepFailedException, InterruptedException {
        return retry(what, file.times().gate(), call);
    }

    /** The same with another time limit. */
    public <T> T retry(String what, Duration limit, Call<T> call)
            throws StepFailedException, InterruptedException {
        List<T> result = new ArrayList<>();
        Action attempt = () -> result.add(call.get());
        await(what, limit, attempt.asCheck());
        return result.get(0);
    }

    /** The cluster's lock as each node that answers shows it, without repetitions. */
    public List<UpgradeLock> locks() {
        TreeSet<String> values = new TreeSet<>();
        for (String address : file.addresses()) {
            try {
                cluster.read(address, Canary.LOCK).ifPresent(values::add);
            } catch (IOException down) {
                // every node has a copy, so the others tell
            }
        }
        return values.stream().map(UpgradeLock::parse).toList();
    }

    /** Whether every node answers, and none has a lock. */
    public boolean isSurelyUnlocked() {
        try {
            for (String address : file.addresses()) {
                if (cluster.read(address, Canary.LOCK).isPresent()) {
                    return false;
                }
            }
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** A message for each other job that the cluster's lock names. */
    public List<String> otherDrivers(String ownJob) {
        return locks().stream()
                .filter(lock -> !lock.isOf(ownJob))
                .map(
                        lock ->
                                "job %s has not ended. Resume that job where it was started; if it is abandoned, add --take-over"
                                        .formatted(lock.holder()))
                .toList();
    }
}
