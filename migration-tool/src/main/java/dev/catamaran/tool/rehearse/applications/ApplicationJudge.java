package dev.catamaran.tool.rehearse.applications;

import static dev.catamaran.tool.rehearse.applications.ApplicationFinding.seconds;

import dev.catamaran.tool.rehearse.applications.ApplicationFinding.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the live instances that a consumer missed and the ended ones that it listed for too long. A
 * consumer is judged from its first list of a service on. Pure.
 */
final class ApplicationJudge {

    private final ApplicationHistory history;
    private final Deadlines deadlines;

    ApplicationJudge(ApplicationHistory history) {
        this.history = history;
        this.deadlines = new Deadlines(history.outages());
    }

    /** At most one finding of each kind per instance and consumer, earliest first. */
    List<ApplicationFinding> findings() {
        List<ApplicationFinding> findings = new ArrayList<>();
        for (Watched watched : watched()) {
            missed(watched).ifPresent(findings::add);
            stale(watched).ifPresent(findings::add);
        }
        findings.sort(Comparator.comparingLong(ApplicationFinding::atMs));
        return findings;
    }

    /** Names an instance that a consumer is still wrong about, but not yet past the deadline. */
    Optional<String> undecided() {
        return watched().stream()
                .filter(this::isUndecided)
                .findFirst()
                .map(one -> one.instance().name() + " at " + one.consumer().name());
    }

    /** One instance and all lists of its service that one consumer received. */
    private record Watched(InstanceLife instance, ListConsumer consumer, List<ReceivedList> lists) {

        ApplicationFinding finding(Kind kind, long atMs, String what) {
            return new ApplicationFinding(kind, instance.name(), consumer.name(), atMs, what);
        }
    }

    private List<Watched> watched() {
        List<Watched> all = new ArrayList<>();
        for (var service : history.instancesByService().entrySet()) {
            for (var consumer : history.listsOf(service.getKey()).entrySet()) {
                for (InstanceLife instance : service.getValue()) {
                    all.add(new Watched(instance, consumer.getKey(), consumer.getValue()));
                }
            }
        }
        return all;
    }

    private Optional<ApplicationFinding> missed(Watched watched) {
        InstanceLife instance = watched.instance();
        long listedByMs = deadlines.listedByMs(instance);
        long dueMs = deadlines.atConsumerMs(watched.consumer(), listedByMs);
        boolean shown = false;
        for (int i = 0; i < watched.lists().size(); i++) {
            ReceivedList list = watched.lists().get(i);
            if (list.receivedMs() >= instance.liveUntilMs()) {
                break;
            }
            if (list.showsHealthy(instance)) {
                shown = true;
                continue;
            }
            // before listedByMs members may differ, and a client may ask one after the other
            boolean lost = shown && list.requestedMs() > listedByMs;
            boolean late = Math.min(validAtMs(watched, i), instance.liveUntilMs()) > dueMs;
            if (lost || late) {
                long atMs = lost ? list.receivedMs() : Math.max(list.receivedMs(), dueMs);
                String what =
                        list.lists(instance)
                                ? "listed it as unhealthy"
                                : shown ? "no longer listed it" : "had never listed it";
                String since = "; it was live since " + seconds(instance.registeredMs());
                return Optional.of(watched.finding(Kind.MISSED, atMs, what + since));
            }
        }
        return Optional.empty();
    }

    private Optional<ApplicationFinding> stale(Watched watched) {
        InstanceLife.End end = watched.instance().end();
        if (end == null) {
            return Optional.empty();
        }
        long dueMs = dueMs(watched);
        for (int i = 0; i < watched.lists().size(); i++) {
            ReceivedList list = watched.lists().get(i);
            if (validAtMs(watched, i) > dueMs && list.lists(watched.instance())) {
                String what =
                        "still listed it; it %s at %s and was due to be gone at %s"
                                .formatted(
                                        end.deregistered() ? "deregistered" : "died",
                                        seconds(end.doneMs()),
                                        seconds(dueMs));
                return Optional.of(
                        watched.finding(Kind.STALE, Math.max(list.receivedMs(), dueMs), what));
            }
        }
        return Optional.empty();
    }

    private boolean isUndecided(Watched watched) {
        InstanceLife instance = watched.instance();
        int last = watched.lists().size() - 1;
        ReceivedList list = watched.lists().get(last);
        boolean wrong =
                instance.end() == null ? !list.showsHealthy(instance) : list.lists(instance);
        return wrong && validAtMs(watched, last) <= dueMs(watched);
    }

    /** When the consumer must show the instance's final state. */
    private long dueMs(Watched watched) {
        InstanceLife instance = watched.instance();
        InstanceLife.End end = instance.end();
        return deadlines.atConsumerMs(
                watched.consumer(),
                end == null
                        ? deadlines.listedByMs(instance)
                        : deadlines.removedByMs(instance.generation(), end));
    }

    /** A time at or after which the consumer certainly had this list. */
    private long validAtMs(Watched watched, int index) {
        List<ReceivedList> lists = watched.lists();
        if (!watched.consumer().subscribes()) {
            return lists.get(index).requestedMs();
        }
        return index + 1 < lists.size() ? lists.get(index + 1).receivedMs() : history.endMs();
    }
}
