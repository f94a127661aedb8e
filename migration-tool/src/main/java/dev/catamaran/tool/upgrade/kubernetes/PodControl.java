package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.upgrade.container.ContainerLog;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.PodTemplates.ChosenServer;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Stops and starts the servers in the pods. What it does follows from the pod that it finds, so it
 * can be repeated, also after that pod was deleted.
 */
final class PodControl {

    /**
     * How long a Nacos server may use a pod's old address: 30 s in the cache of any DNS server, 30
     * s in that of Java, and a little more.
     */
    private static final Duration DNS_CACHES = Duration.ofSeconds(62);

    /**
     * When Linux gives up a connection attempt. Nacos 1.x replicates instances without a timeout of
     * its own, and all its calls to that peer wait meanwhile: at one processor it has one
     * connection for each.
     */
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(140);

    /** How long Java remembers that a name was unknown, as it is between two pods. */
    private static final Duration NEGATIVE_DNS_CACHE = Duration.ofSeconds(11);

    /** Lists the unanswered connection attempts to a port. */
    static final String CONNECTING =
            "cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | grep ':%04X 02 '; true";

    private final ApiClient api;
    private final Waiter waiter;
    private final WorkloadControl set;
    private final PodData data;
    private final FormerAddresses former;
    private final PodTemplates.WithSecret transitional;
    private final PodTemplates.WithSecret nacos2;
    private final Consumer<String> log;

    /** The mark of this run's latest start of a server in each pod. */
    private final Map<String, String> starts = new ConcurrentHashMap<>();

    /** By its UID, since when DNS names a pod to which the peers pass calls for its predecessor. */
    private final Map<String, Long> forwardedSinceMs = new ConcurrentHashMap<>();

    PodControl(
            WorkloadControl set,
            PodData data,
            FormerAddresses former,
            PodTemplates.WithSecret transitional,
            PodTemplates.WithSecret nacos2,
            Consumer<String> log) {
        this.api = set.api();
        this.waiter = set.waiter();
        this.set = set;
        this.data = data;
        this.former = former;
        this.transitional = transitional;
        this.nacos2 = nacos2;
        this.log = log;
    }

    private PodTemplates templates() {
        return set.templates();
    }

    private String nacos() {
        return templates().workload().container();
    }

    /** The pods that exist. */
    List<Pod> all() throws IOException, InterruptedException {
        return api.pods(templates().addresses());
    }

    /** After a return by hand, the ConfigMap still names the servers of the earlier attempt. */
    private void resetChoices() throws IOException, InterruptedException {
        if (!api.has(Kind.CONFIG_MAP, templates().names().servers())) {
            return;
        }
        for (Pod pod : all()) {
            if (pod.isOriginal()) {
                set.choose(pod.name(), ChosenServer.NACOS1);
            }
        }
    }

    /** What comes before the stop of a Nacos 1.x server. */
    void prepareStop(String pod) throws IOException, InterruptedException {
        set.prepare();
        resetChoices();
        set.use(transitional);

        peerFinders().pause();
        data.backUp(pod);
    }

    /**
     * Stops whatever runs in a pod, and leaves a transitional pod with its data.
     *
     * @param renew see {@link #stopped}
     */
    void stop(String name, boolean renew) throws IOException, InterruptedException {
        set.choose(name, ChosenServer.NONE);
        Pod pod =
                waiter.forPod(name, one -> !one.isDeleted() && (one.isNacos2() || one.isRunning()));
        long began = waiter.ticker().nowMs();
        if (pod.isOriginal()) {
            stopOriginal(name);
        } else if (pod.isTransitional()) {
            String await = "while ls /run/catamaran/*.running >/dev/null 2>&1; do sleep 0.2; done";
            choose(name, ChosenServer.NONE, await);
            data.saveStopped(name);
        }
        if (!mayStay(pod, renew) && othersRunNacos1(name) && !former.retire(pod)) {
            log.accept("  waiting until Nacos marks the stopped server as down");
            long end = began + refusalTime(templates().addresses().size()).toMillis();
            waiter.ticker().pause(Duration.ofMillis(Math.max(0, end - waiter.ticker().nowMs())));
        }
        stopped(name, renew);
    }

    /** Stops a member, unless its pod was deleted after FINALIZED and is Nacos 2.x already. */
    void stopMember(String name) throws IOException, InterruptedException {
        for (Pod other : all()) {
            if (other.isNacos2() && !other.name().equals(name)) {
                // the operator's probes may keep Services from a server that has passed its gate
                waiter.untilReady(other.name());
            } else if (hasBecomeMember(other)) {
                // it must not return as Nacos 1.x after FINALIZED
                set.choose(other.name(), ChosenServer.CATAMARAN);
            }
        }
        if (!waiter.forPod(name, pod -> !pod.isDeleted()).isNacos2()) {
            stop(name, false);
        }
    }

    /** Whether {@code supervise.sh} has started a member in place of the last Nacos 1.x server. */
    private boolean hasBecomeMember(Pod pod) throws IOException, InterruptedException {
        return pod.isTransitional()
                && pod.isRunning()
                && isChosen(pod.name(), ChosenServer.NACOS1)
                && api.shell(pod.name(), PodTemplates.MEMBER)
                        .text("cat /run/catamaran/choice 2>/dev/null; true")
                        .startsWith(ChosenServer.CATAMARAN.key());
    }

    /** The container lives on after Nacos has closed its raft, so its data can be copied whole. */
    private void stopOriginal(String pod) throws IOException, InterruptedException {
        int port = templates().port();
        // the data ends with the process. It has half a minute left if it is process 1, which
        // ignores this
        String hold = data.losesData(pod) ? signal("java", "STOP") : "";
        String await = Bash.script("kubernetes/await-closed.sh", "" + port);
        try {
            api.shell(pod, nacos()).text(signal("java", "TERM") + await + hold);
            data.saveOriginal(pod);
        } catch (IOException ended) {
            log.accept(
                    "  the container has ended early, so its backup is used: "
                            + ended.getMessage());
        }
    }

    /**
     * How long a stopped server's address must refuse connections before its pod may go.
     *
     * <p>A Nacos 1.x server reports to one peer every 2 s. Until four reports to a peer have
     * failed, one that times out makes that peer an owner of services again, and writes are
     * forwarded to the vanished address. The limit is the time after which the kubelet may have
     * restarted the server.
     */
    static Duration refusalTime(int servers) {
        return Duration.ofSeconds(Math.min(40, 4 * 2 * (servers - 1) + 5));
    }

    private boolean mayStay(Pod pod, boolean renew) {
        return renew ? transitional.made(pod) : pod.isTransitional();
    }

    /**
     * The transitional pod of a stopped server.
     *
     * @param renew whether a pod with an earlier image or earlier settings is replaced. Not on the
     *     way back: OrderedReady makes no new pod while a lower one is stopped
     */
    Pod stopped(String name, boolean renew) throws IOException, InterruptedException {
        Pod pod = replace(name, transitional, one -> mayStay(one, renew));
        if (all().stream().anyMatch(Pod::isNacos2)) {
            // after an undo, a deleted pod of Nacos 2.x must still return as such
            set.use(nacos2);
        }
        pod = waiter.forPod(pod.name(), Pod::isRunning);
        boolean isForwarded = former.forwardTo(pod);
        data.restore(name);
        awaitDns(pod);
        if (isForwarded) {
            forwardedSinceMs.put(pod.uid(), waiter.ticker().nowMs());
        }
        return pod;
    }

    private Pod replace(String name, PodTemplates.WithSecret template, Predicate<Pod> mayStay)
            throws IOException, InterruptedException {
        while (true) {
            Pod pod = waiter.forPod(name, one -> !one.isDeleted());
            if (mayStay.test(pod)) {
                return pod;
            }
            set.use(template);
            OperatorWorkload.protectRaftData(api, pod, templates().workload());
            former.retire(pod);
            // only a Nacos 2.x server may still be running, and it needs time to leave
            api.delete(pod, pod.isNacos2() ? 10 : 1);
        }
    }

    private void awaitDns(Pod pod) throws IOException, InterruptedException {
        String address = pod.name() + Kubernetes.domain(templates().addresses().get(0));
        String host = address.replaceFirst(":\\d+$", "");
        waiter.until("DNS to name the new pod", () -> dnsProblem(host, pod));
    }

    private static String dnsProblem(String host, Pod pod) {
        try {
            InetAddress own = InetAddress.getByName(pod.ip());
            return HostNames.resolveAll(host).contains(own)
                    ? ""
                    : host + " is still another address";
        } catch (UnknownHostException e) {
            return host + " is unknown";
        }
    }

    /** Starts Nacos 1.x or a member. */
    void start(String name, ChosenServer server) throws IOException, InterruptedException {
        String why = tooEarly(stopped(name, server == ChosenServer.CATAMARAN));
        String said = "";
        while (!why.isEmpty()) {
            if (!why.equals(said)) {
                log.accept("  waiting until " + why);
                said = why;
            }
            waiter.ticker().pause(Duration.ofSeconds(2));
            why = tooEarly(waiter.forPod(name, Pod::isRunning));
        }
        stopped(name, false);
        set.choose(name, server);
        starts.put(name, choose(name, server, "true"));
    }

    /** Why Nacos 1.x servers could not yet reach a server in this pod; empty if they can. */
    private String tooEarly(Pod pod) throws IOException, InterruptedException {
        Duration age = Duration.between(pod.started(PodTemplates.MEMBER), Instant.now());
        if (age.compareTo(DNS_CACHES.plus(CONNECT_LIMIT)) > 0 || !othersRunNacos1(pod.name())) {
            return "";
        }
        Long forwardedMs = forwardedSinceMs.get(pod.uid());
        if (forwardedMs != null) {
            boolean isKnown =
                    waiter.ticker().nowMs() - forwardedMs >= NEGATIVE_DNS_CACHE.toMillis();
            return isKnown ? "" : "Nacos can resolve the pod's name again";
        }
        if (age.compareTo(DNS_CACHES) < 0) {
            return "Nacos has forgotten the pod's old address";
        }
        for (Pod other : all()) {
            if (other.isRunning()
                    && isChosen(other.name(), ChosenServer.NACOS1)
                    && isConnecting(other)) {
                return other.name() + " has given up its call to the old address";
            }
        }
        return "";
    }

    private boolean isConnecting(Pod pod) throws InterruptedException {
        try {
            String script = CONNECTING.formatted(templates().port());
            return !api.shell(pod.name(), nacos()).text(script).isBlank();
        } catch (IOException unknown) {
            return true;
        }
    }

    /** Returns the mark by which the log tells of this start's end. */
    private String choose(String pod, ChosenServer server, String then)
            throws IOException, InterruptedException {
        String start = UUID.randomUUID().toString().substring(0, 8);
        String script = "cd /run/catamaran && echo %s %s >next && mv next choice && %s";
        api.shell(pod, PodTemplates.MEMBER).text(script.formatted(server.key(), start, then));
        return "(start " + start + ")";
    }

    void startNacos2(String name) throws IOException, InterruptedException {
        replace(name, nacos2, nacos2::made);
        former.forwardTo(waiter.untilStarted(name));
    }

    /** The end of the log, if the server that this run started has ended by itself. */
    Optional<String> logIfEnded(
            String name, String container, Map<String, String> secrets, boolean mayStartHalf)
            throws IOException, InterruptedException {
        Pod pod = api.pod(name);
        if (pod.isNacos2() && !pod.hasCrashed(container)) {
            return mayStartHalf
                    ? ContainerLog.ifHalfStarted(api.log(name, container, false), secrets)
                    : Optional.empty();
        }
        String text = api.log(name, container, pod.isNacos2() && !pod.isTerminated(container));
        return pod.isNacos2() || text.contains(starts.getOrDefault(name, "(start ?)"))
                ? Optional.of(ContainerLog.tail(text, secrets))
                : Optional.empty();
    }

    /** Whether a pod is transitional, and no server was chosen for it. */
    boolean isStopped(String name) throws IOException, InterruptedException {
        return api.pod(name).isTransitional() && isChosen(name, ChosenServer.NONE);
    }

    private boolean isChosen(String pod, ChosenServer server)
            throws IOException, InterruptedException {
        return Json.text(api.get(Kind.CONFIG_MAP, templates().names().servers()), "/data/" + pod)
                .equals(server.key());
    }

    private boolean othersRunNacos1(String pod) throws IOException, InterruptedException {
        JsonNode choices = api.get(Kind.CONFIG_MAP, templates().names().servers()).path("data");
        return choices.properties().stream()
                .filter(one -> !one.getKey().equals(pod))
                .anyMatch(one -> one.getValue().asString().equals(ChosenServer.NACOS1.key()));
    }

    PeerFinderHold peerFinders() {
        return new PeerFinderHold(api, templates().workload(), templates().addresses());
    }

    static String signal(String program, String signal) {
        return Bash.script("kubernetes/signal.sh", program, signal);
    }
}
