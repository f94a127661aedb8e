package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.ExpectedInstances.PORT;

import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Lifetime;
import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Lifetime.Holder;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Host;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Recording.Tenure;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.judgement.Phase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records a staged upgrade for the deadlines of {@link EphemeralJudge}. It learns of stops and
 * starts from the servers' answers alone, so it works on every platform.
 */
final class Timeline {
    private final Recorder recorder = new Recorder();
    private final Map<String, Tenure> tenures = new HashMap<>();
    private final Map<String, Long> lastAnswers = new HashMap<>();
    private final Map<String, Span> stops = new HashMap<>();
    private final Map<List<String>, List<NacosClient.Instance>> consumerLists = new HashMap<>();
    private long stepSince = Recording.NEVER;
    private long pausedSince = Recording.NEVER;
    private boolean finalized;
    private boolean recordsLists;

    Timeline() {
        recorder.addConsumer1x(Observation.HTTP);
    }

    void registered(String service, String ip, String protocol, Span call) {
        recorder.add(
                Lifetime.registered(
                        service,
                        ip + ":" + PORT,
                        protocol.equals(Observation.HTTP) ? Holder.HEARTBEATS : Holder.CONNECTION,
                        call));
    }

    void ended(String ip, Ending how, Span when) {
        recorder.update(ip + ":" + PORT, lifetime -> lifetime.ended(how, when));
    }

    /** A server has answered as {@link Observation#NACOS}, or as a member in this phase. */
    synchronized void answered(String server, String phase, long time) {
        finalized |= phase.equals(Phase.FINALIZED.name());
        Role nacos = finalized ? Role.NACOS_2 : Role.NACOS_1;
        Role role = phase.equals(Observation.NACOS) ? nacos : Role.CATAMARAN;
        Tenure last = tenures.get(server);
        if (last != null && last.role() != role) {
            silent(server, time);
        }
        Span stop = stops.remove(server);
        if (stop != null) {
            recorder.put(
                    new Tenure(
                            last.name(), last.role(), new Span(last.running().from(), time), stop));
        }
        if (last == null || stop != null) {
            Tenure next =
                    new Tenure(
                            server + " since " + Observation.time(time),
                            role,
                            new Span(stop == null ? 0 : stop.to(), Recording.NEVER),
                            Span.NONE);
            tenures.put(server, next);
            recorder.put(next);
        }
        lastAnswers.put(server, time);
    }

    synchronized void silent(String server, long time) {
        if (tenures.containsKey(server) && !stops.containsKey(server)) {
            Span stop = new Span(lastAnswers.get(server), time);
            stops.put(server, stop);
            stepSince = Math.min(stepSince, stop.from());
        }
    }

    /** A step lasts until every server answers and lists all members as up. */
    synchronized void clusterSeen(boolean allUp, boolean checksPaused, long time) {
        if (allUp && stops.isEmpty() && stepSince < time) {
            recorder.addStep(new Span(stepSince, time));
            stepSince = Recording.NEVER;
        }
        if (!checksPaused && pausedSince < time) {
            recorder.addPause(new Span(pausedSince, time));
        }
        pausedSince = checksPaused ? Math.min(pausedSince, time) : Recording.NEVER;
    }

    synchronized boolean isMember(String server) {
        return tenures.containsKey(server)
                && !stops.containsKey(server)
                && tenures.get(server).role() == Role.CATAMARAN;
    }

    void switched(String ip, boolean enabled, Span call) {
        recorder.update(
                ip + ":" + PORT,
                one ->
                        enabled
                                ? one.switched(one.switchOff(), call)
                                : one.switched(call, Span.NONE));
    }

    void quiet(Span period) {
        recorder.addQuiet(period);
    }

    /** Lists are recorded, and so judged, from now on. */
    synchronized void recordLists() {
        recordsLists = true;
    }

    synchronized void heard(String consumer, String service, List<NacosClient.Instance> list) {
        consumerLists.put(List.of(consumer, service), list);
        long now = recorder.now();
        listed(consumer, service, new Span(now, now), list);
    }

    /**
     * Records the consumers' lists again, since one that gets no push would otherwise go unjudged.
     */
    synchronized void sampleConsumers() {
        long now = recorder.now();
        consumerLists.forEach(
                (key, list) -> listed(key.get(0), key.get(1), new Span(now, now), list));
    }

    /** The observer is a server that has answered, or the protocol of a consumer. */
    synchronized void listed(
            String observer, String service, Span call, List<NacosClient.Instance> list) {
        if (!recordsLists) {
            return;
        }
        List<Host> hosts =
                list.stream()
                        .filter(NacosClient.Instance::enabled)
                        .map(one -> new Host(one.address().intern(), one.healthy()))
                        .toList();
        Tenure server = tenures.get(observer);
        recorder.add(
                server == null
                        ? new Listing(observer, Role.CONSUMER, service, call, hosts)
                        : new Listing(server.name(), server.role(), service, call, hosts));
    }

    Recording recording() {
        return recorder.snapshot(List.of());
    }
}
