package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.barrier.ClientBarrier;
import dev.catamaran.tool.upgrade.barrier.Timers;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.gate.Watcher;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.settings.TemporarySettings;

/** What the actions and holds of one run work with. */
public record RunContext(
        Observer observer,
        RunningJob job,
        Gate gate,
        Watcher watcher,
        ClientBarrier barrier,
        ConnectionDrain drain,
        TemporarySettings settings,
        Timers timers) {

    public static RunContext of(
            Observer observer, RunningJob job, Gate gate, Watcher watcher, ClientBarrier barrier) {
        PushHold pushes = new PushHold(observer, job, job.inspector().traffic());
        return new RunContext(
                observer,
                job,
                gate,
                watcher,
                barrier,
                new ConnectionDrain(observer, watcher, pushes, gate),
                new TemporarySettings(job.inspector().settingsControl(), job, observer.log()),
                new Timers(observer, job.inspector().traffic(), job.cluster().restarts()));
    }
}
