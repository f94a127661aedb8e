package dev.catamaran.tool.rehearse.applications;

import dev.catamaran.history.instances.Lifetime;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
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
    static List<VisibilitySample> of(Recording run) {
        List<Listing> lists =
                run.listings().stream().filter(list -> list.role() == Role.CONSUMER).toList();
        Map<List<Object>, Long> firstMs = new HashMap<>();
        for (Listing list : lists) {
            firstMs.putIfAbsent(List.of(list.observer(), list.service()), list.call().to());
        }
        long fromMs = firstMs.values().stream().max(Long::compare).orElse(Long.MAX_VALUE);

        List<VisibilitySample> samples = new ArrayList<>();
        Map<String, Map<String, Listing>> current = new HashMap<>();
        int next = 0;
        for (long atMs = fromMs; atMs <= run.end(); atMs += EVERY_MS) {
            while (next < lists.size() && lists.get(next).call().to() <= atMs) {
                Listing list = lists.get(next++);
                current.computeIfAbsent(list.observer(), key -> new HashMap<>())
                        .put(list.service(), list);
            }
            samples.add(at(atMs, run.lifetimes(), current));
        }
        return samples;
    }

    private static VisibilitySample at(
            long atMs, List<Lifetime> instances, Map<String, Map<String, Listing>> current) {
        List<Lifetime> live =
                instances.stream().filter(one -> one.isLiveDuring(new Span(atMs, atMs))).toList();
        long visible = live.size();
        long listed = 0;
        for (Map<String, Listing> byService : current.values()) {
            long shown = 0;
            for (Lifetime instance : live) {
                Listing list = byService.get(instance.service());
                shown += list != null && list.hasHealthy(instance.address()) ? 1 : 0;
            }
            visible = Math.min(visible, shown);
            long all = byService.values().stream().mapToLong(list -> list.hosts().size()).sum();
            listed = Math.max(listed, all);
        }
        return new VisibilitySample(atMs, live.size(), visible, listed);
    }
}
