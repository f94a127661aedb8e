package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Expectation;
import dev.catamaran.tool.upgrade.watch.Reading;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Names a weight or offline flag as soon as a reading lacks it. The gate decides what follows. */
public final class EditMonitor {

    private final Timeline timeline;
    private final Set<String> lost = new HashSet<>();
    private Edits edits = Edits.NONE;

    EditMonitor(Timeline timeline) {
        this.timeline = timeline;
    }

    public synchronized void watch(Edits saved) {
        edits = saved;
    }

    public synchronized boolean sawLoss() {
        return !lost.isEmpty();
    }

    synchronized void check(Reading reading, Expectation during) {
        Map<String, Set<String>> unedited = new HashMap<>(reading.unedited());
        // a starting server has the instances before their edits
        during.replaced().ifPresent(unedited::remove);
        for (String instance : unedited.isEmpty() ? Set.<String>of() : edits.instances().keySet()) {
            if (unedited.values().stream().allMatch(listed -> listed.contains(instance))
                    && lost.add(instance)) {
                String text =
                        "%s was %s, and is now listed as online with weight 1"
                                .formatted(instance, edits.instances().get(instance));
                timeline.observer().warn(text);
                timeline.record(Event.Kind.DISTURBANCE, text);
            }
        }
    }
}
