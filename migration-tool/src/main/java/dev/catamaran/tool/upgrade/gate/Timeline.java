package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.tool.upgrade.job.JobStore;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;

/** Writes the events of the job's report. A failure to do so stops nothing. Thread-safe. */
public record Timeline(Observer observer, JobStore store) {

    public void record(Event.Kind kind, String text) {
        append(Event.of(observer.nowMs(), kind, text));
    }

    synchronized void append(Event event) {
        try {
            store.append(event);
        } catch (IOException e) {
            observer.say("the timeline cannot be written: " + e.getMessage());
        }
    }
}
