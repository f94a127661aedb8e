package dev.catamaran.tool.rehearse.applications;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What providers did and consumers saw up to {@code endMs}.
 *
 * @param lists in the order in which they were received
 * @param outages in the order in which they began
 */
record ApplicationHistory(
        List<InstanceLife> instances, List<ReceivedList> lists, List<Outage> outages, long endMs) {

    ApplicationHistory {
        instances = List.copyOf(instances);
        lists = List.copyOf(lists);
        outages = List.copyOf(outages);
    }

    /** The lists of one service, by consumer. */
    Map<ListConsumer, List<ReceivedList>> listsOf(String service) {
        Map<ListConsumer, List<ReceivedList>> byConsumer = new LinkedHashMap<>();
        for (ReceivedList list : lists) {
            if (list.service().equals(service)) {
                byConsumer.computeIfAbsent(list.consumer(), key -> new ArrayList<>()).add(list);
            }
        }
        return byConsumer;
    }

    Map<String, List<InstanceLife>> instancesByService() {
        Map<String, List<InstanceLife>> byService = new LinkedHashMap<>();
        for (InstanceLife instance : instances) {
            byService.computeIfAbsent(instance.service(), key -> new ArrayList<>()).add(instance);
        }
        return byService;
    }
}
