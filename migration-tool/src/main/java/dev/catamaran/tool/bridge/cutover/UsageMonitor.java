package dev.catamaran.tool.bridge.cutover;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.BridgedServer;
import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cluster.Direction;
import dev.catamaran.tool.bridge.cluster.ServiceFilter;
import dev.catamaran.tool.bridge.cutover.Report.Usage;
import dev.catamaran.tool.bridge.plan.CopyMarks;
import dev.catamaran.tool.bridge.plan.CopyPlan;
import dev.catamaran.tool.bridge.plan.CopyWrite;
import dev.catamaran.tool.bridge.plan.Finding;
import dev.catamaran.tool.bridge.sync.ConfigCopier;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.model.config.ConfigKey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Watches who uses the old cluster, and writes nothing. It samples repeatedly, because Nacos 1.x
 * knows a subscriber only for 10 s after its last query.
 */
public final class UsageMonitor {

    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final ClusterPair pair;
    private final Progress progress;
    private final Map<List<String>, Usage> users = new ConcurrentHashMap<>();
    private final Set<String> blockers = new TreeSet<>();
    private final Set<String> notes = new TreeSet<>();

    private UsageMonitor(ClusterPair pair, Progress progress) {
        this.pair = pair;
        this.progress = progress;
    }

    /**
     * Watches until the old cluster is known to be in use, or has been unused for long enough.
     *
     * @param quiet how long the old cluster must have no user
     * @param atLeast how long to collect users even after the first is found
     * @param status takes a line about the progress every minute
     */
    public static Report watch(
            ClusterPair pair,
            Duration quiet,
            Duration atLeast,
            Progress progress,
            Consumer<String> status)
            throws InterruptedException {
        UsageMonitor observation = new UsageMonitor(pair, progress);
        String from = now();
        long start = System.nanoTime();
        long toldMinutes = -1;
        while (true) {
            observation.sample();
            boolean clean = observation.users.isEmpty() && observation.blockers.isEmpty();
            Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
            Duration left = (clean ? quiet : atLeast).minus(elapsed);
            if (left.isNegative()) {
                return observation.report(clean, from);
            }
            if (clean && elapsed.toMinutes() > toldMinutes) {
                toldMinutes = elapsed.toMinutes();
                status.accept(
                        "nobody uses the old cluster; watching for another %d s"
                                .formatted(left.toSeconds()));
            }
            pause(left.compareTo(PAUSE) < 0 ? left : PAUSE);
        }
    }

    static void pause(Duration duration) throws InterruptedException {
        NANOSECONDS.sleep(duration.toNanos());
    }

    private Report report(boolean safe, String from) {
        List<Usage> sorted =
                users.values().stream()
                        .sorted(
                                Comparator.comparing(Usage::name)
                                        .thenComparing(Usage::activity)
                                        .thenComparing(Usage::address))
                        .toList();
        return new Report(safe, from, now(), sorted, List.copyOf(blockers), List.copyOf(notes));
    }

    private void sample() throws InterruptedException {
        PairSnapshot survey = PairSnapshot.of(pair, progress);
        blockers.addAll(survey.unread());
        notes.clear();
        survey.services().forEach(this::inspect);
        List<ServiceKey> keys = survey.services().stream().map(PairSnapshot.Service::key).toList();
        blockers.addAll(
                PairSnapshot.forEach("reading subscribers", keys, progress, this::findSubscribers));
        try {
            checkEveryMemberIsNamed();
            List<ConfigKey> configs = configs();
            blockers.addAll(
                    PairSnapshot.forEach(
                            "reading listeners", configs, progress, this::findListeners));
            checkConfigsAreCopied(configs);
            if (survey.unread().isEmpty()) {
                for (String pattern : pair.filter().unmatched(keys, configs)) {
                    blockers.add(
                            "--only " + pattern + " matches no service and no config. Correct it");
                }
            }
        } catch (IOException e) {
            blockers.add(pair.older().explain(e));
        }
    }

    private void inspect(PairSnapshot.Service service) {
        CopyPlan toNew = service.plan(pair, pair.toNew());
        for (InstanceRecord instance : service.older()) {
            if (!CopyMarks.isOriginal(instance)) {
                continue;
            }
            String address = instance.key().address();
            if (instance.ephemeral()) {
                boolean both =
                        toNew.findings().contains(new Finding(Finding.Kind.BOTH_SIDES, address));
                saw("registers", service.key().text(), address, detail(instance, both));
            } else if (service.newer().stream().noneMatch(there -> survives(there, address))) {
                blockers.add(
                        "%s %s is persistent and not in the new cluster. Run the bridge, or deregister it"
                                .formatted(service.key(), address));
            }
        }
        for (Direction direction : pair.directions()) {
            CopyPlan plan = service.plan(pair, direction);
            for (CopyWrite write : plan.writes()) {
                String problem =
                        write.action() == CopyWrite.Action.WITHDRAW ? "a stale" : "no current";
                (write.copy().ephemeral() ? notes : blockers)
                        .add(
                                "%s %s has %s copy in %s. If this lasts over three minutes, check that the bridge runs, and read its log"
                                        .formatted(
                                                service.key(),
                                                write.copy().key().address(),
                                                problem,
                                                direction.target()));
            }
            plan.findings().stream()
                    .filter(finding -> finding.kind() != Finding.Kind.BOTH_SIDES)
                    .forEach(finding -> notes.add(service.key() + " " + finding.text()));
        }
    }

    /** Whether this instance of the new cluster is at the address, and stays after the finish. */
    private static boolean survives(InstanceRecord there, String address) {
        return there.key().address().equals(address)
                && (!there.ephemeral() || CopyMarks.isOriginal(there));
    }

    /** A weight or a switch that an operator set does not move with the application. */
    private static String detail(InstanceRecord instance, boolean both) {
        List<String> details = new ArrayList<>();
        if (both) {
            details.add("also registered in the new cluster");
        }
        if (!instance.enabled()) {
            details.add("disabled: set that again after the move");
        }
        if (instance.weight() != 1) {
            details.add("weight " + instance.weight() + ": set that again if an operator set it");
        }
        return String.join("; ", details);
    }

    private void findSubscribers(ServiceKey key) throws IOException {
        for (BridgedServer member : pair.older().members()) {
            for (Catalog.Subscriber subscriber : member.catalog().subscribers(key)) {
                if (pair.filter().includes(subscriber.service())) {
                    saw(
                            "subscribes",
                            subscriber.service().text(),
                            subscriber.ip(),
                            subscriber.agent());
                }
            }
        }
    }

    /** A member that collects subscribers from the others omits those that fail to answer. */
    private void checkEveryMemberIsNamed() throws IOException {
        Set<String> listed = pair.older().member().memberList();
        if (listed.isEmpty()) {
            blockers.add(
                    "the old cluster's member list cannot be read. Name an admin by --old-user");
        } else if (listed.size() > pair.older().members().size()) {
            blockers.add(
                    "each member knows only its own subscribers. Name all in --old: "
                            + String.join(",", new TreeSet<>(listed)));
        }
    }

    private List<ConfigKey> configs() throws IOException {
        BridgedServer member = pair.older().member();
        List<ConfigKey> keys = new ArrayList<>();
        if (member.servesConfigs()) {
            pair.discoverByConfigs();
            Set<String> ids = new TreeSet<>(pair.namespaces());
            // the default namespace has the empty id; 'public' may be a separate one
            pair.namespaces().forEach(id -> ids.add(ServiceFilter.configNamespace(id)));
            for (String id : ids) {
                keys.addAll(member.configs().list(id).keySet());
            }
        }
        return keys.stream().distinct().filter(pair.filter()::includes).toList();
    }

    private void checkConfigsAreCopied(List<ConfigKey> configs) {
        try {
            if (configs.isEmpty()) {
                return;
            }
            if (!pair.newer().member().servesConfigs()) {
                notes.add(
                        "the new cluster serves no configs, so those of the old one are not in it");
                return;
            }
            for (ConfigKey key : ConfigCopier.notCopied(pair)) {
                blockers.add(
                        "config %s is missing or outdated in the new cluster. Run the bridge with --configs, publish it there, or delete it"
                                .formatted(key));
            }
        } catch (IOException e) {
            blockers.add("the configs cannot be compared: " + e.getMessage());
        }
    }

    private void findListeners(ConfigKey key) throws IOException {
        for (String ip : pair.older().member().catalog().listeners(key)) {
            saw("listens", "config " + key, ip, "");
        }
    }

    private void saw(String activity, String name, String address, String detail) {
        String now = now();
        users.compute(
                List.of(activity, name, address),
                (key, before) ->
                        new Usage(
                                activity,
                                name,
                                address,
                                detail,
                                before == null ? now : before.firstSeen(),
                                now));
    }

    private static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
