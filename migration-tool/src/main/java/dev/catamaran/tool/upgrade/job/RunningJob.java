package dev.catamaran.tool.upgrade.job;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.ClusterClient;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.settings.TemporarySettings;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A job's progress, and the commands whose effects must survive a kill: each is marked in the store
 * before and after it runs, so that a resumed step neither skips nor wrongly repeats it.
 */
public final class RunningJob implements TemporarySettings.Journal {

    /** How far a command has got. Released jobs hold these texts. */
    enum State {
        BEGUN("begun"),
        DONE("done"),
        /** Its server never opened its port. */
        NO_ANSWER("no answer");

        final String text;

        State(String text) {
            this.text = text;
        }
    }

    /** Work that the journal counts as one command. */
    public interface Work {
        void run() throws IOException, StepFailedException, InterruptedException;
    }

    private final Observer observer;
    private final ClusterClient cluster;
    private final Platform platform;
    private final JobStore store;
    private JobProgress progress;
    private boolean sharingHasFailed;

    // what the current action has declared
    private Set<Mark> readable = EnumSet.allOf(Mark.class);
    private Set<Mark> writable = EnumSet.allOf(Mark.class);

    public RunningJob(
            Observer observer,
            ClusterClient cluster,
            Platform platform,
            JobStore store,
            JobProgress progress) {
        this.observer = observer;
        this.cluster = cluster;
        this.platform = platform;
        this.store = store;
        this.progress = progress;
    }

    public JobProgress progress() {
        return progress;
    }

    public ClusterClient cluster() {
        return cluster;
    }

    /** Repeats a change until it succeeds, for as long as a gate may take. */
    public void perform(String what, Observer.Action action)
            throws StepFailedException, InterruptedException {
        observer.await(what, action.asCheck());
    }

    /** Gives the platform a {@link SharedProgress}, or removes that once the job has ended. */
    public void share() throws InterruptedException {
        try {
            platform.inspector()
                    .saveProgress(
                            progress.current()
                                    .map(any -> SharedProgress.of(store.id(), progress).json()));
        } catch (IOException e) {
            if (!sharingHasFailed) {
                observer.warn(
                        "only this machine has the job's current progress: " + e.getMessage());
            }
            sharingHasFailed = true;
        }
    }

    /** Runs an action. Tests run with assertions, so they fail if it uses an undeclared mark. */
    public void withOnly(Set<Mark> reads, Set<Mark> writes, Work action)
            throws IOException, StepFailedException, InterruptedException {
        readable = reads;
        writable = writes;
        try {
            action.run();
        } finally {
            readable = EnumSet.allOf(Mark.class);
            writable = readable;
        }
    }

    private boolean mayWrite(Mark mark) {
        return mark.scope() == Mark.Scope.STEP || writable.contains(mark);
    }

    public PlatformInspector inspector() {
        return platform.inspector();
    }

    /** Nacos has no list of betas, so without the database's each config takes one call. */
    public Predicate<ConfigKey> betaCandidates() throws InterruptedException {
        // the rollback of a job that has ended does not know the database, so it tries
        boolean mayUseMysql = usesMysql() || (progress.rollback() && !usesExternalDatabase());
        try {
            return Content.betaCandidates(
                    mayUseMysql ? platform.inspector().databaseDigests() : Set.of());
        } catch (IOException unreadable) {
            return config -> true;
        }
    }

    public JobSpec spec() {
        return progress.spec();
    }

    public boolean usesMysql() {
        return spec().database() == JobSpec.Database.MYSQL;
    }

    public boolean usesExternalDatabase() {
        return spec().database() != JobSpec.Database.NONE;
    }

    public JobStore store() {
        return store;
    }

    /** How long persistent writes may wait while the last Nacos 1.x server is replaced. */
    public Duration writeGap() throws IOException {
        return store.baseline().writeGap().plus(platform.inspector().extraWriteGap());
    }

    /**
     * Why a reboot would start other servers than those that run, for a run that has failed
     * already.
     */
    public List<String> bootProblems() {
        try {
            return platform.inspector().bootProblems();
        } catch (IOException e) {
            return List.of("What would start at boot cannot be read: " + e.getMessage());
        } catch (InterruptedException e) {
            return List.of("What would start at boot was not checked");
        }
    }

    /** Fails unless a reboot would start the servers that run now. */
    public void requireSameAfterReboot() throws StepFailedException, InterruptedException {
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

    public void update(UnaryOperator<JobProgress> change) throws IOException {
        JobProgress changed = change.apply(progress);
        store.save(changed);
        progress = changed;
    }

    @Override
    public <T extends Held> List<T> holds(Class<T> kind) {
        return progress.holds(kind);
    }

    @Override
    public void setHeld(Held hold, boolean isHeld) throws IOException {
        update(now -> now.with(hold, isHeld));
    }

    public Optional<String> mark(Mark mark) {
        assert mayWrite(mark) || readable.contains(mark) : "the action does not declare " + mark;
        return progress.mark(mark);
    }

    public boolean has(Mark mark) {
        return mark(mark).isPresent();
    }

    public void set(Mark mark) throws IOException {
        set(mark, "yes");
    }

    public void set(Mark mark, Object value) throws IOException {
        assert mayWrite(mark) : "the action does not declare " + mark;
        update(now -> now.with(mark, value.toString()));
    }

    /** A mark that holds a time or a count; 0 if it is not set. */
    public long number(Mark mark) {
        return mark(mark).map(Long::parseLong).orElse(0L);
    }

    /** Marks the present time, unless an earlier run has marked one. Returns the marked time. */
    public long markTime(Mark mark) throws IOException {
        if (!has(mark)) {
            set(mark, observer.nowMs());
        }
        return number(mark);
    }

    public void clear(Mark... marks) throws IOException {
        assert Stream.of(marks).allMatch(this::mayWrite)
                : "the action does not declare these marks";
        forget(key -> Stream.of(marks).map(Mark::key).anyMatch(key::equals));
    }

    /** Forgets the commands that this step has run for a node. */
    public void forgetCommands(String address) throws IOException {
        forget(key -> key.endsWith(" " + address));
    }

    public void forget(List<CommandName> names, String address) throws IOException {
        forget(key -> names.stream().anyMatch(name -> key.equals(JobProgress.key(name, address))));
    }

    /**
     * Has a command run again. Unlike {@link #forget}, the journal still shows that it has begun.
     */
    public void repeat(CommandName name, String address) throws IOException {
        if (hasRun(name, address)) {
            set(State.BEGUN, name, address);
        }
    }

    private void forget(Predicate<String> keys) throws IOException {
        if (progress.marks().keySet().stream().anyMatch(keys)) {
            update(now -> now.withMarks(marks -> marks.keySet().removeIf(keys)));
        }
    }

    public boolean hasBegun(CommandName name, String address) {
        return progress.hasBegun(name, address);
    }

    public boolean hasRun(CommandName name, String address) {
        return progress.hasRun(name, address);
    }

    private boolean is(State state, CommandName name, String address) {
        return state.text.equals(progress.marks().get(JobProgress.key(name, address)));
    }

    private void set(State state, CommandName name, String address) throws IOException {
        update(
                now ->
                        now.withMarks(
                                marks -> marks.put(JobProgress.key(name, address), state.text)));
    }

    /** Runs a command, if the file has it, unless this step has already run it to its end. */
    public void once(CommandName name, String address)
            throws IOException, StepFailedException, InterruptedException {
        if (observer.file().has(name)) {
            once(name, address, () -> run(name, address));
        }
    }

    /** The same for work that runs the command itself. */
    public void once(CommandName name, String address, Work work)
            throws IOException, StepFailedException, InterruptedException {
        if (!hasRun(name, address)) {
            begin(name, address);
            work.run();
            set(State.DONE, name, address);
        }
    }

    /** The same at every node, side by side where each has a machine of its own. */
    public void onceAtEveryNode(CommandName name)
            throws IOException, StepFailedException, InterruptedException {
        onceAtEveryNode(name, platform.inspector().hasSeparateMachines());
    }

    /**
     * The same during an outage, which is shorter even where the nodes share a machine. A failure
     * at one node does not keep the command from the others.
     */
    public void onceAtAllNodesTogether(CommandName name)
            throws IOException, StepFailedException, InterruptedException {
        onceAtEveryNode(name, !name.isHook());
    }

    private void onceAtEveryNode(CommandName name, boolean together)
            throws IOException, StepFailedException, InterruptedException {
        List<String> left =
                observer.addresses().stream()
                        .filter(node -> observer.file().has(name) && !hasRun(name, node))
                        .toList();
        if (left.size() < 2 || !together) {
            for (String node : left) {
                once(name, node);
            }
            return;
        }
        for (String node : left) {
            begin(name, node);
        }
        Map<String, StepFailedException> failures = new ConcurrentHashMap<>();
        Parallel.Request<String, String> attempt =
                node -> {
                    try {
                        run(name, node);
                    } catch (StepFailedException e) {
                        failures.put(node, e);
                    }
                    return node;
                };
        if (platform.inspector().runsCommandsSideBySide()) {
            Parallel.map(left, left.size(), attempt);
        } else {
            for (String node : left) {
                attempt.ask(node);
            }
        }

        for (String node : left) {
            if (!failures.containsKey(node)) {
                set(State.DONE, name, node);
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
        set(State.BEGUN, name, address);
        if (name == CommandName.START_COMPANION
                || progress.current().filter(one -> one.has(Step.Property.PREPARES)).isEmpty()) {
            share();
        }
    }

    private void run(CommandName name, String address)
            throws StepFailedException, InterruptedException {
        observer.say(name.key() + " " + address);
        platform.run(name, address, step());
    }

    /** The current step, with the release that its node really ran. */
    public Step step() {
        Step step = progress.current().orElseThrow();
        return new Step(step.kind(), step.number(), mark(Mark.FROM).orElse(step.from()), step.to());
    }

    /** To be called as a run begins. */
    public void resumeRoll() throws StepFailedException, InterruptedException {
        if (progress.current().filter(one -> one.has(Step.Property.IN_ROLL)).isPresent()) {
            platform.resumeRoll(step());
        }
    }

    /**
     * A killed run may have brought a server up, but not yet made it the one that a reboot starts.
     */
    public void finishStart(CommandName name, String address)
            throws IOException, StepFailedException, InterruptedException {
        if (is(State.BEGUN, name, address)) {
            platform.finishStart(name, address, step());
            set(State.DONE, name, address);
        }
    }

    /**
     * Starts a server that this step has started before, and leaves its data and files as they are.
     */
    public void startAgain(CommandName name, String address)
            throws IOException, StepFailedException, InterruptedException {
        set(State.BEGUN, name, address);
        observer.say(name.key() + " " + address);
        finishStart(name, address);
    }

    /**
     * An operator's stop script often fails when nothing runs, which is no failure of the step. A
     * built-in stop that fails may have left a server that hangs.
     */
    public void stopIfRunning(CommandName name, String address, boolean answers)
            throws StepFailedException, InterruptedException {
        try {
            run(name, address);
        } catch (StepFailedException failed) {
            if (answers
                    || (observer.file().deployment().isPresent()
                            && !platform.inspector().isStopped(address))) {
                throw failed;
            }
            observer.say("that failed, but nothing answered at " + address + " before");
        }
    }

    /**
     * Starts a server unless it answers or is still starting.
     *
     * @param stop ends what is left of an attempt that never answered
     * @param answers whether the server has opened its port
     */
    public void start(CommandName name, CommandName stop, String address, Observer.Check answers)
            throws IOException, StepFailedException, InterruptedException {
        // a call to the address of a stopped container waits for its timeout, inside the gap
        boolean mayRun = !platform.inspector().isStopped(address);
        if ((mayRun && answers.problems().isEmpty()) || hasRun(name, address)) {
            return;
        }
        if (is(State.BEGUN, name, address)
                && platform.inspector().mayBeStarting(address)
                && observer.poll("an earlier start of " + address, startLimit(), answers)
                        .isEmpty()) {
            return;
        }
        if (hasBegun(name, address)) {
            stopIfRunning(stop, address, false);
        }
        try {
            once(name, address);
        } catch (StepFailedException failed) {
            set(State.NO_ANSWER, name, address);
            throw failed;
        }
    }

    /** Waits for a started server to answer; if it does not, the next run starts it again. */
    public void awaitStart(CommandName name, String address, Observer.Check answers)
            throws IOException, StepFailedException, InterruptedException {
        List<String> problems;
        try {
            problems = observer.poll(address + " to answer", startLimit(), answers);
        } catch (StepFailedException alarm) {
            set(State.NO_ANSWER, name, address);
            throw alarm;
        }
        if (!problems.isEmpty()) {
            set(State.NO_ANSWER, name, address);
            throw new StepFailedException(
                    "%s did not come back within %d s of %s. Read the server's log"
                            .formatted(address, startLimit().toSeconds(), name.key()),
                    problems);
        }
    }

    private Duration startLimit() {
        return observer.file().times().start();
    }
}
