package dev.catamaran.tool.rehearse.applications;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How many instances were live at one moment, and what the subscribers had of them.
 *
 * @param visible live instances shown healthy by the subscriber that showed the fewest
 * @param listed instances, live or ended, listed by the subscriber that listed the most
 */
public record VisibilitySample(long atMs, long live, long visible, long listed) {

    private static final long EVERY_MS = 500;

    /** Samples from the time at which every subscriber had a list of every service. */
    static List<VisibilitySample> of(ApplicationHistory history) {
        List<ReceivedList> lists =
                history.lists().stream().filter(list -> list.consumer().subscribes()).toList();
        Map<List<Object>, Long> firstMs = new HashMap<>();
        for (ReceivedList list : lists) {
            firstMs.putIfAbsent(List.of(list.consumer(), list.service()), list.receivedMs());
        }
        long fromMs = firstMs.values().stream().max(Long::compare).orElse(Long.MAX_VALUE);

        List<VisibilitySample> samples = new ArrayList<>();
        Map<ListConsumer, Map<String, ReceivedList>> current = new HashMap<>();
        int next = 0;
        for (long atMs = fromMs; atMs <= history.endMs(); atMs += EVERY_MS) {
            while (next < lists.size() && lists.get(next).receivedMs() <= atMs) {
                ReceivedList list = lists.get(next++);
                current.computeIfAbsent(list.consumer(), key -> new HashMap<>())
                        .put(list.service(), list);
            }
            samples.add(at(atMs, history.instances(), current));
        }
        return samples;
    }

    private static VisibilitySample at(
            long atMs,
            List<InstanceLife> instances,
            Map<ListConsumer, Map<String, ReceivedList>> current) {
        List<InstanceLife> live = instances.stream().filter(one -> one.isLiveAt(atMs)).toList();
        long visible = live.size();
        long listed = 0;
        for (Map<String, ReceivedList> byService : current.values()) {
            long shown = 0;
            for (InstanceLife instance : live) {
                ReceivedList list = byService.get(instance.service());
                shown += list != null && list.showsHealthy(instance) ? 1 : 0;
            }
            visible = Math.min(visible, shown);
            long all = byService.values().stream().mapToLong(list -> list.health().size()).sum();
            listed = Math.max(listed, all);
        }
        return new VisibilitySample(atMs, live.size(), visible, listed);
    }
}
