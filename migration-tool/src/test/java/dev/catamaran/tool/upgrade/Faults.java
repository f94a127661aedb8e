package dev.catamaran.tool.upgrade;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Lists the points at which a run can fail, and injects a fault at one of them. */
public final class Faults {

    /** How many equal calls count as points while the driver polls or renews. */
    private static final int REPETITIONS = 2;

    public enum Kind {
        KILL_BEFORE,
        KILL_AFTER,
        KILL_SCRIPT,
        DISK_FULL
    }

    /**
     * A place for a fault.
     *
     * @param step counts the writes within the call from 1; 0 for a kill of the driver
     */
    record Point(Kind kind, String call, int step) {
        @Override
        public String toString() {
            return kind + " " + call + (step == 0 ? "" : " step " + step);
        }
    }

    public interface Call<T> {
        T make() throws IOException, InterruptedException;
    }

    final Set<Point> points = new LinkedHashSet<>();

    private final Optional<Point> planned;
    private final Runnable afterCall;
    private final Map<String, Integer> counts = new HashMap<>();
    private String command = "check";
    private boolean betweenCommands;
    private String call = "";
    private String lastKey = "";
    private int polls;
    private boolean paused;
    private boolean armed;
    private boolean struck;
    private boolean killed;
    private boolean diskFull;

    Faults(Optional<Point> planned, Runnable afterCall) {
        this.planned = planned;
        this.afterCall = afterCall;
    }

    /**
     * Makes an external call, unless the driver has been killed.
     *
     * @param name must be the same in every run, so it holds no temporary path or random ID
     */
    public synchronized <T> T call(String name, Call<T> body)
            throws IOException, InterruptedException {
        requireAlive();
        String key = (betweenCommands ? "after " : "") + command + ": " + name;
        int count = counts.merge(key, 1, Integer::sum);
        polls = paused && key.equals(lastKey) ? polls + 1 : 0;
        paused = false;
        lastKey = key;
        call = armed && (betweenCommands ? count : polls) <= REPETITIONS ? key + " #" + count : "";
        killIfPlanned(Kind.KILL_BEFORE);
        try {
            return body.make();
        } finally {
            afterCall.run();
            killIfPlanned(Kind.KILL_AFTER);
        }
    }

    private void killIfPlanned(Kind kind) {
        offer(kind, 0);
        killed |= plannedStep(kind).isPresent();
        requireAlive();
    }

    /** Whether the steps of the current call are being listed, or one of them is to fail. */
    public synchronized boolean needsSteps() {
        return !call.isEmpty() && planned.map(point -> point.call().equals(call)).orElse(true);
    }

    /** Declares that the current call can fail in this way at this step. */
    public synchronized void offer(Kind kind, int step) {
        if (!call.isEmpty()) {
            points.add(new Point(kind, call, step));
        }
    }

    /** The step of the current call at which the set-up must inject this fault. */
    public synchronized OptionalInt plannedStep(Kind kind) {
        if (planned.filter(point -> point.kind() == kind && point.call().equals(call)).isEmpty()) {
            return OptionalInt.empty();
        }
        struck = true;
        diskFull |= kind == Kind.DISK_FULL;
        return OptionalInt.of(planned.orElseThrow().step());
    }

    /** Whether the disk has filled up. The operator frees it once the driver has ended. */
    public synchronized boolean diskIsFull() {
        return diskFull;
    }

    /** Declares that the current call writes once, and returns whether the disk is full. */
    public boolean writeFails() {
        offer(Kind.DISK_FULL, 1);
        return plannedStep(Kind.DISK_FULL).isPresent() || diskIsFull();
    }

    /** Kills the driver as the current call ends. */
    public synchronized void killDriver() {
        killed = true;
    }

    /** A killed process runs no handler, so the calls in its finally blocks must have no effect. */
    synchronized void requireAlive() {
        if (killed) {
            throw new Simulation.Killed(call);
        }
    }

    synchronized void beforeClusterEvent(boolean isPause) {
        requireAlive();
        paused |= isPause;
    }

    /** Whether the watcher has polled already since the last command began. */
    synchronized boolean repeatsPoll() {
        return counts.merge("poll after " + command, 1, Integer::sum) > 1;
    }

    synchronized void beginRun(boolean withFaults) {
        armed = withFaults;
        killed = false;
        diskFull = false;
        call = "";
        beginCommand("check");
    }

    synchronized void beginCommand(String name) {
        command = name;
        betweenCommands = false;
    }

    synchronized void endCommand() {
        betweenCommands = true;
    }

    synchronized boolean hasStruck() {
        return struck;
    }
}
