package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.barrier.ClientBarrier;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.gate.ContentGate;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.gate.Watcher;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.ClusterClient;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.settings.TemporarySettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A restart under way: its facts, and the means with which its actions work. */
record Restart(RestartFacts facts, Stage resumedAt, RunContext context) {

    Observer observer() {
        return context.observer();
    }

    RunningJob job() {
        return context.job();
    }

    Gate gate() {
        return context.gate();
    }

    Watcher watcher() {
        return context.watcher();
    }

    ClientBarrier barrier() {
        return context.barrier();
    }

    ConnectionDrain drain() {
        return context.drain();
    }

    TemporarySettings settings() {
        return context.settings();
    }

    String node() {
        return facts.node();
    }

    Step step() {
        return facts.step();
    }

    RestartClient client() {
        return job().cluster().restarts();
    }

    ExpiryPause pause() {
        return new ExpiryPause(observer(), job(), context.timers());
    }

    ClusterClient cluster() {
        return job().cluster();
    }

    ContentGate content() {
        return gate().content(step());
    }

    void recordDifferences(List<String> differences) throws IOException {
        content().recordDifferences(node(), differences);
    }

    void await(String what, Observer.Check check) throws StepFailedException, InterruptedException {
        observer().await(what, check);
    }

    void warn(String problem) {
        observer().warn(problem);
    }

    long nowMs() {
        return observer().nowMs();
    }

    void pauseUntil(long timeMs) throws StepFailedException, InterruptedException {
        observer().pause(Duration.ofMillis(timeMs - nowMs()));
    }

    void once(CommandName command) throws IOException, StepFailedException, InterruptedException {
        job().once(command, node());
    }
}
