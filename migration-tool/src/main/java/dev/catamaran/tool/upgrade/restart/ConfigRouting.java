package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.watch.Reading;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Sends config calls only to servers whose configs are current, and keeps those current. */
final class ConfigRouting {

    /** The last Nacos 1.x server must take no config write that its stop could cut off. */
    static final Action TO_COMPANION =
            Action.whileServing(
                    "route-configs-to-companion",
                    atEveryMember(
                            (restart, member) ->
                                    restart.cluster().routeConfigWrites(member, true)));

    static final Action FROM_COMPANION =
            Action.always(
                    "route-configs-back",
                    atEveryMember(
                            (restart, member) ->
                                    restart.cluster().routeConfigWrites(member, false)));

    /** The barrier admits members, which would relay their clients' config reads through it. */
    static final Action AVOID_UPSTREAM =
            Action.unlessStarted(
                    "avoid-upstream",
                    atEveryMember(
                            (restart, member) ->
                                    restart.client().avoidUpstream(member, restart.node())));

    static final Action ALLOW_UPSTREAM =
            Action.always(
                    "allow-upstream",
                    atEveryMember((restart, member) -> restart.client().avoidUpstream(member, "")));

    static final Action TRY_AVOID_UPSTREAM =
            AVOID_UPSTREAM.orWarn(restart -> "members may relay old configs for some seconds");

    static final Action TRY_ALLOW_UPSTREAM =
            ALLOW_UPSTREAM.orWarn(restart -> "members may keep avoiding " + restart.node());

    /**
     * The companion hears of changes only through members. Its own scan misses the earlier ones
     * where Java and the database have different time zones, as in the official images.
     */
    static final Action RELOAD_COMPANION =
            Action.always("reload-companion", ConfigRouting::reloadCompanion);

    /**
     * Nacos 3.x announces a change of the default namespace under another name, so the servers of
     * 2.x would learn of it only by their scan every 30 s.
     */
    static final Action RELOAD_2X =
            Action.always(
                    "keep-reloading-2x",
                    restart ->
                            restart.watcher()
                                    .afterEachReading(reading -> reload2x(restart, reading)));

    private interface MemberCall {
        void make(Restart restart, String member) throws IOException;
    }

    private ConfigRouting() {}

    private static Action.Body atEveryMember(MemberCall call) {
        return restart -> {
            Observer.Action calls =
                    () -> {
                        for (String member :
                                restart.observer().state().running(Software.CATAMARAN)) {
                            call.make(restart, member);
                        }
                    };
            restart.job().perform("the members to change their config upstream", calls);
        };
    }

    private static void reloadCompanion(Restart restart) {
        Observer observer = restart.observer();
        try {
            restart.cluster()
                    .swaps()
                    .reloadConfigs(observer.file().companion().orElseThrow().address());
        } catch (IOException e) {
            observer.warn(
                    "the companion did not reload its configs, and may serve old ones: %s. Restart it before the last Nacos 1.x server stops"
                            .formatted(e.getMessage()));
        }
    }

    /** The server that is being replaced is included, since it has clients until it stops. */
    private static void reload2x(Restart restart, Reading reading) {
        for (Reading.NodeReading node : reading.nodes()) {
            try {
                if (node.answer() != Reading.Answer.ABSENT) {
                    restart.cluster().swaps().reloadConfigsIf2x(node.address());
                }
            } catch (IOException down) {
                // the reading reports that
            }
        }
    }

    /** Members that were started without the upstream show it only when the last Nacos is gone. */
    static List<String> membersWithoutCompanion(Observer observer, ClusterState cluster) {
        List<String> findings = new ArrayList<>();
        if (observer.file().companion().isPresent()) {
            for (String member : cluster.running(Software.CATAMARAN)) {
                try {
                    observer.cluster().preflight(member).stream()
                            .filter(finding -> finding.startsWith("last-config-server"))
                            .forEach(finding -> findings.add(member + ": " + finding));
                } catch (IOException e) {
                    findings.add(String.valueOf(e.getMessage()));
                }
            }
        }
        return findings;
    }
}
