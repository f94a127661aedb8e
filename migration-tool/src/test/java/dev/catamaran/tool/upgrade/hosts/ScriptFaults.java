package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.upgrade.Faults;
import dev.catamaran.tool.upgrade.Faults.Kind;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * Injects faults into the scripts of one host, at their changes of files and units. For the Nth
 * change of a call, the steps are:
 *
 * <ul>
 *   <li>{@code KILL_SCRIPT} 2N-1: the script is killed before it, and the driver sees a failure.
 *   <li>{@code KILL_SCRIPT} 2N: the script and the driver are killed after it.
 *   <li>{@code DISK_FULL} N+2: the disk is full after it. At step 2 it is full from the start, and
 *       at step 1 it has room only for small files.
 * </ul>
 */
final class ScriptFaults {

    /** Ends the process group that {@code login.sh} has made for the script. */
    private static final String KILL = "kill -KILL 0";

    private final Faults faults;
    private boolean countsChanges;
    private int changes;
    private int killStep;
    private int diskStep;
    private boolean full;
    private boolean nearlyFull;

    ScriptFaults(Faults faults) {
        this.faults = faults;
    }

    /** Returns the call's limit of file sizes, for {@code login.sh}. */
    synchronized String beginCall() {
        countsChanges = faults.needsSteps();
        changes = 0;
        killStep = faults.plannedStep(Kind.KILL_SCRIPT).orElse(0);
        diskStep = faults.plannedStep(Kind.DISK_FULL).orElse(0);
        nearlyFull = faults.diskIsFull() && (nearlyFull || diskStep == 1);
        full = faults.diskIsFull() && (full || diskStep == 2);
        if (full || nearlyFull) {
            return Integer.toString(full ? 0 : StandInReleases.LARGE_FILE_KB);
        }
        return diskStep == 0 ? "unlimited" : Integer.toString(Integer.MAX_VALUE);
    }

    synchronized void endCall() {
        for (int step = 1; step <= 2 * changes; step++) {
            faults.offer(Kind.KILL_SCRIPT, step);
        }
        for (int step = 1; changes > 0 && step <= changes + 2; step++) {
            faults.offer(Kind.DISK_FULL, step);
        }
        if (killStep > 2 * changes || diskStep > changes + 2) {
            throw new AssertionError("the script ended before its fault");
        }
        if (killStep > 0 && killStep % 2 == 0) {
            faults.killDriver();
        }
        countsChanges = false;
        killStep = 0;
        diskStep = 0;
    }

    /** Other calls are quicker without the stand-ins for mv and the like. */
    synchronized boolean countsChanges() {
        return countsChanges;
    }

    synchronized boolean diskIsFull() {
        return full;
    }

    /** Makes a change for a process, and adds any fault to the shell commands that it returns. */
    String change(long pid, Callable<String> change) throws Exception {
        int number;
        synchronized (this) {
            number = ++changes;
            if (killStep == 2 * number - 1) {
                return KILL;
            }
        }
        String commands = change.call();
        synchronized (this) {
            if (diskStep == number + 2) {
                full = true;
                return limitAncestors(pid) + commands;
            }
            return killStep == 2 * number ? "(" + commands + "); " + KILL : commands;
        }
    }

    private static String limitAncestors(long pid) {
        return ProcessHandle.current()
                .descendants()
                .filter(shell -> shell.descendants().anyMatch(one -> one.pid() == pid))
                .map(shell -> "prlimit --fsize=0: --pid " + shell.pid() + "; ")
                .collect(Collectors.joining());
    }
}
