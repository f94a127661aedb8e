package dev.catamaran.tool.upgrade.callers;

import static java.util.stream.Collectors.groupingBy;

import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The logged reads that a trial server must answer as the running server does. */
public record ReadSample(List<Read> reads) {
    static final int LIMIT = 150;

    /** A request, and its callers in words. */
    public record Read(ReadRequest request, String callers) {}

    /**
     * Takes turns among routes, namespaces and parameter names, so that a rare form is included.
     */
    public static ReadSample of(List<LoggedCall> calls) {
        Map<ReadRequest, List<LoggedCall>> callers =
                calls.stream()
                        .filter(call -> call.method().equals("GET"))
                        .collect(
                                groupingBy(
                                        call -> new ReadRequest(call.path(), call.parameters())));
        Map<List<Object>, Integer> taken = new HashMap<>();
        Map<Integer, List<Read>> rounds = new TreeMap<>();
        callers.entrySet().stream()
                .filter(entry -> entry.getKey().canBeReplayed())
                .sorted(Comparator.comparing(entry -> entry.getKey().toString()))
                .forEachOrdered(
                        entry -> {
                            LoggedCall call = entry.getValue().get(0);
                            int round =
                                    taken.merge(
                                            List.of(
                                                    call.path(),
                                                    call.namespace(),
                                                    call.parameters().keySet(),
                                                    call.status()),
                                            1,
                                            Integer::sum);
                            rounds.computeIfAbsent(round, any -> new ArrayList<>())
                                    .add(
                                            new Read(
                                                    entry.getKey(),
                                                    "called by "
                                                            + LoggedCall.describeCallers(
                                                                    entry.getValue())));
                        });
        return new ReadSample(rounds.values().stream().flatMap(List::stream).limit(LIMIT).toList());
    }
}
