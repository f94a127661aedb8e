package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.kubernetes.PodNetworks.Obstacle;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Keeps clients away from a pod by two means: it leaves the Services, and it gets a packet filter
 * where the cluster allows one.
 */
final class PodTraffic implements TrafficControl {

    private static final Duration POLL = Duration.ofMillis(500);

    private static final String WITHOUT_FILTER =
            "Without a packet filter, some HTTP naming writes fail at each stop, clients that name"
                + " pods can read old configs, and an acknowledged write can be lost. Beside Nacos"
                + " 1.x, each replacement also takes up to three minutes longer.";

    private static final String WITHOUT_FILTER_ALONE =
            "Without a packet filter, consumers get short lists after the restart, until the"
                    + " providers have registered again.";

    private final UpgradeFile file;
    private final ServiceEndpoints services;
    private final PodNetworks networks;
    private final PacketFilter filter;
    private final Ticker ticker;
    private boolean tried;
    private Optional<Obstacle> failure = Optional.empty();
    private volatile boolean works = true;

    PodTraffic(PlatformContext context, ServiceEndpoints services, PodNetworks networks) {
        this.file = context.file();
        this.services = services;
        this.networks = networks;
        this.filter = new PacketFilter(file, networks);
        this.ticker = context.ticker();
    }

    @Override
    public boolean restrict(String address, Access access)
            throws IOException, InterruptedException {
        // a Service must never lead to a pod that refuses its clients
        if (access != Access.EVERYONE) {
            boolean leftServices = setServing(address, false);
            return filter(address, access) || leftServices;
        }
        boolean filtered = false;
        try {
            // a pod without the container has no rules, or only some that expire
            filtered = networks.hasContainer(address) && filter(address, access);
        } finally {
            filtered |= setServing(address, true);
        }
        return filtered;
    }

    @Override
    public boolean isRestricted(String address) throws IOException, InterruptedException {
        return (!file.replacement().hasOutage() && services.selectsLabel())
                || (networks.hasContainer(address) && filter.isRestricted(address));
    }

    /** A selector does not expire if the driver dies, and a single server has no substitute. */
    private boolean setServing(String address, boolean serves)
            throws IOException, InterruptedException {
        return !file.replacement().hasOutage() && services.setServing(address, serves);
    }

    private boolean filter(String address, Access access) throws IOException, InterruptedException {
        if (!file.packetFilter()) {
            return false;
        }
        Optional<String> pod = networks.runningPod(address).map(Pod::uid);
        try {
            if (access != Access.EVERYONE) {
                works = failure().isEmpty();
                if (!works) {
                    return false;
                }
                networks.startContainers();
            }
            return filter.restrict(address, access);
        } catch (IOException e) {
            if (networks.runningPod(address).map(Pod::uid).equals(pod)) {
                throw e;
            }
            // the pod was deleted meanwhile, and the next renewal gives its successor the rules
            return false;
        }
    }

    @Override
    public boolean canDelayWrites(String address) {
        return works && filter.canDelayWrites(address);
    }

    @Override
    public void delayWrites(Duration time) throws IOException, InterruptedException {
        for (String address : file.addresses()) {
            if (time.isZero() && !networks.hasContainer(address)) {
                // the rules expire within seconds, sooner than a container would start
                return;
            }
        }
        filter.delayWrites(time);
    }

    @Override
    public boolean sendLater(String address, Timer timer) throws IOException, InterruptedException {
        return filter.sendLater(address, timer);
    }

    @Override
    public boolean filters(String address) {
        return works && filter.filters(address);
    }

    @Override
    public List<Finding> obstacles() throws InterruptedException {
        Optional<Obstacle> obstacle;
        try {
            obstacle = failure();
        } catch (IOException e) {
            obstacle = untried(e);
        }
        return obstacle.stream()
                .map(
                        one ->
                                TrafficControl.noFilter(
                                        "",
                                        "the pods get no packet filter, because " + one.reason(),
                                        one.remedy()))
                .toList();
    }

    @Override
    public List<String> describe() throws InterruptedException {
        List<String> notes = new ArrayList<>();
        try {
            List<String> names = file.replacement().hasOutage() ? List.of() : services.names();
            if (!names.isEmpty()) {
                notes.add(
                        ROUTINE
                                + "the Services %s also select the label %s, which only the other pods have."
                                        .formatted(names, ServiceEndpoints.LABEL));
            }
            Optional<Obstacle> obstacle = failure();
            if (obstacle.isPresent()) {
                notes.add(
                        CheckResult.CALLERS
                                + "The pods get no packet filter, because %s. %s"
                                        .formatted(
                                                obstacle.get().reason(),
                                                file.replacement().hasOutage()
                                                        ? WITHOUT_FILTER_ALONE
                                                        : WITHOUT_FILTER));
            } else {
                notes.add(
                        ROUTINE
                                + "nftables rules in its pod refuse its clients. Each pod gets an"
                                + " ephemeral container with NET_ADMIN for that, which ends when it"
                                + " is idle. packet-filter: false turns this off.");
                notes.addAll(PacketFilter.describeDelay(file, file.delayWrites()));
            }
        } catch (IOException e) {
            notes.add("The Services or pods cannot be read: " + e.getMessage());
        }
        return notes;
    }

    /**
     * Why the pods must go without the filter. It is tried once in each pod, before any rule
     * refuses a call. A node's kernel may lack nftables, and the kubelet's probes may come from an
     * address that the rules do not admit. The kubelet would then kill a healthy server.
     */
    private synchronized Optional<Obstacle> failure() throws IOException, InterruptedException {
        if (networks.obstacle().isPresent()) {
            return networks.obstacle();
        }
        if (!tried) {
            try {
                failure = tryFilter();
            } catch (IOException e) {
                failure = untried(e);
            }
            tried = true;
        }
        return failure;
    }

    private static Optional<Obstacle> untried(IOException cause) {
        return Obstacle.of(
                "it cannot be tried (%s)".formatted(cause.getMessage()), "remove that cause");
    }

    private Optional<Obstacle> tryFilter() throws IOException, InterruptedException {
        Map<String, Duration> waits = new TreeMap<>();
        try {
            for (String address : file.addresses()) {
                Optional<Pod> pod = networks.runningPod(address);
                if (pod.isPresent()) {
                    Duration wait = timeToNextProbe(pod.get(), networks.filteredPorts(address));
                    if (!filter.countProbes(address, wait.plusMinutes(1))) {
                        return Obstacle.of(
                                "the kernel of %s has no nftables".formatted(pod.get().node()),
                                "load the module nf_tables on every node, or "
                                        + Obstacle.USE_SERVICE);
                    }
                    waits.put(address, wait);
                }
            }
            long beganMs = ticker.nowMs();
            for (Map.Entry<String, Duration> wait : waits.entrySet()) {
                while (!wait.getValue().isZero() && !filter.hasCountedProbe(wait.getKey())) {
                    if (ticker.nowMs() - beganMs > wait.getValue().toMillis()) {
                        return Obstacle.of(
                                "the kubelet's probes come neither from the node's address nor"
                                        + " from the pod's gateway, and the filter would refuse"
                                        + " them",
                                Obstacle.USE_SERVICE);
                    }
                    ticker.pause(POLL);
                }
            }
            return Optional.empty();
        } finally {
            for (String address : waits.keySet()) {
                filter.endCount(address);
            }
        }
    }

    /** How long to wait for a probe at one of these ports; zero if none is due soon. */
    private static Duration timeToNextProbe(Pod pod, Set<Integer> ports) {
        Set<Long> periods = new TreeSet<>();
        for (JsonNode container : pod.json().at("/spec/containers")) {
            String name = Json.text(container, "/name");
            long age = Duration.between(pod.started(name), Instant.now()).toSeconds();
            for (String kind : PodTemplates.PROBES) {
                JsonNode probe = container.path(kind);
                boolean isStarting = container.has("startupProbe") && !pod.hasPassedStartup(name);
                if (kind.equals("startupProbe") == isStarting
                        && ports.contains(Workload.probedPort(container, probe))
                        && age > probe.path("initialDelaySeconds").asLong(0)) {
                    periods.add(probe.path("periodSeconds").asLong(10));
                }
            }
        }
        return periods.stream()
                .findFirst()
                .map(period -> Duration.ofSeconds(2 * period + 10))
                .orElse(Duration.ZERO);
    }
}
