package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.watch.Event;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ends the driver's next wait once the {@link Watcher} has seen harm, or a started server end. */
public final class StepAlarm implements Observer.Alarm {

    private record Started(CommandName command, String address) {}

    private final Platform platform;
    private final Timeline timeline;

    private volatile List<Started> started = List.of();
    private volatile StepFailedException.@Nullable ServerEnded ended;
    private volatile String unmet = "";

    // guarded by this
    private boolean armed;
    private @Nullable StepFailedException harm;

    public StepAlarm(Platform platform, Timeline timeline) {
        this.platform = platform;
        this.timeline = timeline;
    }

    /** From now on, harm ends the step. Until then it is only recorded. */
    public synchronized void arm() {
        armed = true;
    }

    /** Nothing ends a wait any more, so that an undo can run. */
    public synchronized void disarm() {
        armed = false;
        unfollow();
    }

    /** Lets the end of any of these servers' processes fail the step. */
    public void follow(CommandName start, String... addresses) {
        ended = null;
        started = Stream.of(addresses).map(address -> new Started(start, address)).toList();
    }

    public void unfollow() {
        started = List.of();
    }

    void checkProcess() throws InterruptedException {
        for (Started server : ended == null ? started : List.<Started>of()) {
            Optional<String> log = platform.logIfEnded(server.command(), server.address());
            if (log.isPresent() && started.contains(server)) {
                String message =
                        "the server at %s ended after %s. The end of its log:\n%s"
                                .formatted(server.address(), server.command().key(), log.get());
                ended = new StepFailedException.ServerEnded(message, server.address());
            }
        }
    }

    synchronized void harmed(List<String> found, StepFailedException failure) {
        if (harm == null) {
            timeline.observer().say("harm: " + found.get(0));
            timeline.record(Event.Kind.HARM, String.join("\n", found));
        }
        harm = failure;
    }

    /** While armed, harm is kept until the driver has seen it, even if it has passed by then. */
    synchronized void unharmed() {
        harm = armed ? harm : null;
    }

    synchronized boolean hasHarm() {
        return harm != null;
    }

    @Override
    public synchronized void raise() throws StepFailedException {
        StepFailedException end = ended;
        if (!started.isEmpty() && end != null) {
            throw end;
        }
        if (armed && harm != null) {
            throw harm;
        }
    }

    @Override
    public void waitingFor(String check) {
        if (!check.isEmpty() && !check.equals(unmet)) {
            timeline.store().log("waiting for " + check);
        }
        unmet = check;
    }

    /** The check that the driver is waiting for; empty if there is none. */
    public String unmet() {
        return unmet;
    }
}
