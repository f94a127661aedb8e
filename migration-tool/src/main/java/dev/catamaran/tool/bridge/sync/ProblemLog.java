package dev.catamaran.tool.bridge.sync;

import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.live.nacos.BadReplyException;
import dev.catamaran.tool.live.nacos.Condition;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Tells the operator of each problem once, however often it recurs. */
final class ProblemLog {

    private final Consumer<String> sink;
    private final Set<List<Object>> told = ConcurrentHashMap.newKeySet();
    private final Set<Object> suspected = ConcurrentHashMap.newKeySet();

    ProblemLog(Consumer<String> sink) {
        this.sink = sink;
    }

    void say(String text) {
        sink.accept(text);
    }

    /** Says the text unless something was said under this key. */
    void once(String text, Object... key) {
        if (told.add(List.of(key))) {
            say(text);
        }
    }

    /** Like {@link #once}, but silent the first time: that may be the start of an outage. */
    void ifRepeated(String text, Object key) {
        if (!suspected.add(key)) {
            once(text, key);
        }
    }

    /** Lets the problem be told again; returns whether it had been told. */
    boolean resolve(Object... key) {
        return told.remove(List.of(key));
    }

    /**
     * Tells of a failed call. A refusal is told for its subject; anything else is a problem of the
     * whole cluster, and would otherwise be told for each of its services.
     *
     * @param what the consequence, such as "is not copied"
     */
    void failed(BridgedCluster cluster, Object subject, String what, IOException failure) {
        if (failure instanceof BadReplyException reply && cluster.hold().isAnswering()) {
            refused(cluster, subject, what, reply);
        } else {
            once(cluster.explain(failure) + ". Copies of its instances stay", cluster);
        }
    }

    /** Tells of a request that a working cluster refused. */
    void refused(BridgedCluster cluster, Object subject, String what, BadReplyException failure) {
        once(
                "%s %s: in %s, %s. %s. The bridge keeps trying, and removes nothing because of this"
                        .formatted(subject, what, cluster, failure.getMessage(), remedy(failure)),
                subject,
                cluster,
                failure.status());
    }

    private static String remedy(BadReplyException failure) {
        if (failure.says(Condition.WRONG_KIND)) {
            return "Register the service as the same kind in both clusters";
        }
        if (failure.says(Condition.PARAMETER_REFUSED)) {
            return "Change that name or metadata in the application, or set"
                    + " nacos.core.param.check.enabled=false on those servers";
        }
        if (failure.says(Condition.NAME_REFUSED)) {
            return "Change that name in the application, or move its consumers first";
        }
        return "See that server's log, or leave this out with --except";
    }
}
