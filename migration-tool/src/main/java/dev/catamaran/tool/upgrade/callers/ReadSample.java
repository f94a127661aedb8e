package dev.catamaran.tool.upgrade.callers;

import static java.util.stream.Collectors.groupingBy;

import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The logged reads that a trial server must answer as the running server does.
 *
 * @param accepted the findings that the operator accepts, each of which excuses what it has named
 */
public record ReadSample(List<Read> reads, Set<String> accepted) {

    public ReadSample(List<Read> reads) {
        this(reads, Set.of());
    }

    static final int LIMIT = 150;

    /**
     * A request, and its callers in words.
     *
     * @param fieldReaders those of them that may read any field of the answer; empty for none
     * @param loggedIn whether all of them are known to send credentials
     */
    public record Read(ReadRequest request, String callers, String fieldReaders, boolean loggedIn) {
        public Read(ReadRequest request, String callers) {
            this(request, callers, "", true);
        }
    }

    /**
     * Takes turns among routes, namespaces and parameter names, so that a rare form is included.
     */
    public static ReadSample of(List<LoggedCall> calls) {
        Map<ReadRequest, List<LoggedCall>> callers =
                calls.stream()
                        .filter(call -> call.method().equals("GET") && call.wasServed())
                        .collect(groupingBy(ReadSample::request));
        Map<List<Object>, Integer> taken = new HashMap<>();
        Map<Integer, List<Read>> rounds = new TreeMap<>();
        List<ReadRequest> requests =
                callers.keySet().stream()
                        .sorted(Comparator.comparing(ReadRequest::toString))
                        .toList();
        for (ReadRequest request : requests) {
            List<LoggedCall> same = callers.getOrDefault(request, List.of());
            LoggedCall call = same.get(0);
            Set<String> names = call.parameters().keySet();
            String subscriber = request.parameters().getOrDefault(ReadRequest.SUBSCRIBER, "");
            List<LoggedCall> readers = same.stream().filter(LoggedCall::mayReadAnyField).toList();
            List<Object> form =
                    List.of(
                            call.path(),
                            call.namespace(),
                            names,
                            call.status(),
                            subscriber,
                            readers.isEmpty());
            rounds.computeIfAbsent(taken.merge(form, 1, Integer::sum), any -> new ArrayList<>())
                    .add(
                            new Read(
                                    request,
                                    "called by " + LoggedCall.describeCallers(same),
                                    LoggedCall.describeCallers(readers),
                                    same.stream().allMatch(ReadSample::hasLogin)));
        }
        return new ReadSample(rounds.values().stream().flatMap(List::stream).limit(LIMIT).toList());
    }

    private static boolean hasLogin(LoggedCall call) {
        return call.parameters().containsKey(LoggedCall.WITH_LOGIN);
    }

    private static ReadRequest request(LoggedCall call) {
        Map<String, String> parameters = new TreeMap<>(call.parameters());
        parameters.remove(LoggedCall.WITH_LOGIN);
        parameters.replace(ReadRequest.SUBSCRIBER, call.userAgent());
        return new ReadRequest(call.path(), parameters);
    }

    /** The user agents of the callers that subscribe to pushes over UDP. */
    public List<String> subscribers() {
        return reads.stream()
                .map(read -> read.request().parameters().getOrDefault(ReadRequest.SUBSCRIBER, ""))
                .filter(agent -> !agent.isEmpty())
                .distinct()
                .toList();
    }
}
