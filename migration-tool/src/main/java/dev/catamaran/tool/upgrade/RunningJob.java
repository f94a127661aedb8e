package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.settings.TemporarySettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A job's progress, and the commands whose effects must survive a kill: each is marked in the store
 * before and after it runs, so that a resumed step neither skips nor wrongly repeats it.
 */
final class RunningJob implements TemporarySettings.Journal {

    private static final String BEGUN = "begun";
    private static final String DONE = "done";
    private static final String NO_ANSWER = "no answer";

    private final Observer observer;
    private final Platform platform;
    private final JobStore store;
    private JobProgress progress;

    RunningJob(Observer observer, Platform platform, JobStore store, JobProgress progress) {
        this.observer = observer;
        this.platform = platform;
        this.store = store;
        this.progress = progress;
    }

    JobProgress progress() {
        return progress;
    }

    boolean refusesWhileStopped() {
        return platform.inspector().refusesWhileStopped();
    }

    /** Nacos has no list of betas, so without the database's each config takes one call. */
    Predicate<ConfigKey> betaCandidates() throws InterruptedException {

        try {
            return Content.betaCandidates(
                    usesMysql() ? platform.inspector().databaseDigests() : Set.of());
        } catch (IOException unreadable) {
            return config -> true;
        }
    }

    boolean usesMysql() {
        return progress.steps().stream().anyMatch(step -> step.kind() == Step.Kind.SCHEMA);
    }

    JobStore store() {
        return store;
    }

    /** How long persistent writes may wait while the last Nacos 1.x server is replaced. */
    Duration writeGap() throws IOException {
        return store.baseline().writeGap().plus(platform.inspector().extraWriteGap());
    }

    /**
     * Why a reboot would start other servers than those that run, for a run that has failed
     * already.
     */
    List<String> bootProblems() {
        try {
            return platform.inspector().bootProblems();
        } catch (IOException e) {
            return List.of("What would start at boot cannot be read: " + e.getMessage());
        } catch (InterruptedException e) {
            return List.of("What would start at boot was not checked");
        }
    }

    /** Fails unless a reboot would start the servers that run now. */
    void requireSameAfterReboot() throws StepFailedException, InterruptedException {
        List<String> problems =
                observer.poll(
                        "the units that start at boot",
                        Duration.ZERO,
                        platform.inspector()::bootProblems);
        if (!problems.isEmpty()) {
            throw new StepFailedException.UndoWouldNotHelp(
                    "the step has passed its gate, but a reboot could break the cluster:\n  "
                            + String.join("\n  ", problems));
        }
    }

    void update(UnaryOperator<JobProgress> change) throws IOException {
        JobProgress changed = change.apply(progress);
        store.save(changed);
        progress = changed;
    }

    @Override
    public List<String> toRestore() {
        return progress.paused();
    }

    @Override
    public void setToRestore(String entry, boolean listed) throws IOException {
        update(now -> now.withPaused(entry, listed));
    }

    Optional<String> mark(String key) {
        return progress.mark(key);
    }

    private void changeMarks(Consumer<Map<String, String>> change) throws IOException {
        update(now -> now.withMarks(change));
    }

    /** Marks the present time, unless an earlier run has marked one. Returns the marked time. */
    long markTime(String key) throws IOException {
        if (mark(key).isEmpty()) {
            setMark(key, Long.toString(observer.ticker().nowMs()));
        }
        return Long.parseLong(mark(key).orElseThrow());
    }

    void setMark(String key, String value) throws IOException {
        changeMarks(marks -> marks.put(key, value));
    }

    void clearMark(String key) throws IOException {
        changeMarks(marks -> marks.remove(key));
    }

    /** Forgets the commands that this step has run for a node. */
    void forgetCommands(String address) throws IOException {
        changeMarks(marks -> marks.keySet().removeIf(key -> key.endsWith(" " + address)));
    }

    void forget(List<CommandName> names, String address) throws IOException {
        changeMarks(marks -> names.forEach(name -> marks.remove(key(name, address))));
    }

    boolean hasBegun(CommandName name, String address) {
        return mark(key(name, address)).isPresent();
    }

    boolean hasRun(CommandName name, String address) {
        return mark(key(name, address)).equals(Optional.of(DONE));
    }

    private static String key(CommandName name, String address) {
        return name.key() + " " + address;
    }

    /** Runs a command, if the file has it, unless this step has already run it to its end. */
    void once(CommandName name, String address)
            throws IOException, StepFailedException, InterruptedException {
        if (observer.file().has(name) && !hasRun(name, address)) {
            begin(name, address);
            run(name, address);
            setMark(key(name, address), DONE);
        }
    }

    /** The same at every node, side by side where each has a machine of its own. */
    void onceAtEveryNode(CommandName name)
            throws IOException, StepFailedException, InterruptedException {
        List<String> left =
                observer.file().addresses().stream()
                        .filter(node -> observer.file().has(name) && !hasRun(name, node))
                        .toList();
        if (left.size() < 2 || !platform.inspector().hasSeparateMachines()) {
            for (String node : left) {
                once(name, node);
            }
            return;
        }
        for (String node : left) {
            begin(name, node);
        }
        Map<String, StepFailedException> failures = new ConcurrentHashMap<>();
        Parallel.map(
                left,
                left.size(),
                node -> {
                    try {
                        run(name, node);
                    } catch (StepFailedException e) {
                        failures.put(node, e);
                    }
                    return node;
                });
        for (String node : left) {
            if (!failures.containsKey(node)) {
                setMark(key(name, node), DONE);
            }
        }
        if (!failures.isEmpty()) {
            throw new TreeMap<>(failures).values().iterator().next();
        }
    }

    /** An interrupt does not end a call to a server, and no command may begin after one. */
    private void begin(CommandName name, String address) throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        setMark(key(name, address), BEGUN);
    }

    private void run(CommandName name, String address)
            throws StepFailedException, InterruptedException {
        observer.log().accept("  " + name.key() + " " + address);
        platform.run(name, address, stepWithReleases());
    }

    private Step stepWithReleases() {
        Step step = progress.current().orElseThrow();
        return new Step(
                step.kind(), step.number(), mark(JobProgress.FROM).orElse(step.from()), step.to());
    }

    /**
     * A killed run may have brought a server up, but not yet made it the one that a reboot starts.
     */
    void finishStart(CommandName name, String address)
            throws IOException, StepFailedException, InterruptedException {
        if (mark(key(name, address)).equals(Optional.of(BEGUN))) {
            platform.finishStart(name, address, stepWithReleases());
            setMark(key(name, address), DONE);
        }
    }

    /** Stops a server, and waits until it no longer answers. */
    void stop(ManagedServer server, String address)
            throws IOException, StepFailedException, InterruptedException {
        CommandName name = server.stop();
        if (!hasRun(name, address)) {
            begin(name, address);
            stopIfRunning(name, address, !observer.cluster().node(address).runs(Software.NONE));
            observer.await(
                    "%s to stop at %s".formatted(server.title(), address),
                    observer.file().times().command(),
                    () -> {
                        NodeState node = observer.cluster().node(address);
                        return server.runs().test(node) || node.runs(Software.UNKNOWN)
                                ? List.of("it still answers. Does a supervisor restart it?")
                                : List.of();
                    });
            setMark(key(name, address), DONE);
        }
    }

    /**
     * An operator's stop script often fails when nothing runs, which is no failure of the step. A
     * built-in stop that fails may have left a server that hangs.
     */
    void stopIfRunning(CommandName name, String address, boolean answers)
            throws StepFailedException, InterruptedException {
        try {
            run(name, address);
        } catch (StepFailedException failed) {
            if (answers
                    || (observer.file().deployment().isPresent()
                            && !platform.inspector().isStopped(address))) {
                throw failed;
            }
            observer.log().accept("  that failed, but nothing answered at " + address + " before");
        }
    }

    /**
     * Starts a server unless it answers or is still starting.
     *
     * @param stop ends what is left of an attempt that never answered
     * @param answers whether the server has opened its port
     */
    void start(CommandName name, CommandName stop, String address, Observer.Check answers)
            throws IOException, StepFailedException, InterruptedException {
        String key = key(name, address);
        // a call to the address of a stopped container waits for its timeout, inside the gap
        boolean mayRun = !platform.inspector().isStopped(address);
        if ((mayRun && answers.problems().isEmpty()) || hasRun(name, address)) {
            return;
        }
        if (mark(key).equals(Optional.of(BEGUN))
                && mayRun
                && platform.inspector().mayBeStarting(address)
                && observer.poll("an earlier start of " + address, startLimit(), answers)
                        .isEmpty()) {
            return;
        }
        if (mark(key).isPresent()) {
            stopIfRunning(stop, address, false);
        }
        try {
            once(name, address);
        } catch (StepFailedException failed) {
            setMark(key, NO_ANSWER);
            throw failed;
        }
    }

    /** Waits for a started server to answer; if it does not, the next run starts it again. */
    void awaitStart(CommandName name, String address, Observer.Check answers)
            throws IOException, StepFailedException, InterruptedException {
        List<String> problems;
        try {
            problems = observer.poll(address + " to answer", startLimit(), answers);
        } catch (StepFailedException alarm) {
            setMark(key(name, address), NO_ANSWER);
            throw alarm;
        }
        if (!problems.isEmpty()) {
            setMark(key(name, address), NO_ANSWER);
            throw new StepFailedException(
                    "%s did not come back within %d s of %s. Read the server's log"
                            .formatted(address, startLimit().toSeconds(), name.key()),
                    problems);
        }
    }

    /** Waits for the platform's probes. On the way back, a failing one is only a warning. */
    void awaitProbes(String address) throws IOException, StepFailedException, InterruptedException {
        String what = address + " to pass its probes";
        Duration limit = startLimit().plus(platform.inspector().probeDelay(address));
        Observer.Check check = () -> platform.inspector().probeProblems(address);
        if (progress.rollback() || mark(Undo.CAUSE).isPresent()) {
            observer.awaitOrWarn(what, limit, check, "clients may not reach " + address);
        } else {
            observer.await(what, limit, check);
        }
    }

    /** A check that this server answers at an address. */
    Observer.Check answersAs(ManagedServer server, String address) {
        return () -> {
            NodeState node = observer.cluster().node(address);
            if (server.runs().test(node)) {
                return List.of();
            }
            return node.problems().isEmpty()
                    ? List.of(node.software().title() + " answers, not " + server.title())
                    : node.problems();
        };
    }

    private Duration startLimit() {
        return observer.file().times().start();
    }
}
