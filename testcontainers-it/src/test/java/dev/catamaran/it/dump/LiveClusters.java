package dev.catamaran.it.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** What suites ask of running clusters. */
public final class LiveClusters {

    /** A member applies metadata a moment after the write is acknowledged elsewhere. */
    private static final Duration SETTLED = Duration.ofSeconds(30);

    private LiveClusters() {}

    /** Waits until nothing moves any more by itself in a cluster of real servers. */
    public static void awaitSteady(ServerCluster cluster) throws IOException {
        if (cluster.node(0).kind() instanceof NacosServer real && !real.keepsLegacyRaft()) {
            if (hasTwoStacks(real)) {
                cluster.awaitUpgraded();
            }
        }
    }

    /** Every member says exactly this, by each API that it has. */
    public static void assertAllSay(ServerCluster cluster, RegistryDump expected) {
        for (ServerNode node : cluster.nodes()) {
            assertSays(node, expected);
        }
    }

    /** A member says exactly this, by each API that it has. */
    public static void assertSays(ServerNode node, RegistryDump expected) {
        assertSays(node, expected, difference -> false);
    }

    /**
     * The same of members that have just replayed their logs, but for one fault of real servers,
     * which the run then tells. They replay their groups beside each other, and the first entry
     * that names a service decides for good whether they take it for ephemeral; those of {@code
     * naming_instance_metadata} do not say and count as ephemeral (spec: jraft-groups 3.2, 3.4).
     * Where that group comes first, a service with overrides is shown as ephemeral on that member,
     * with or without a rebuild.
     */
    public static void assertAllSayAfterStart(ServerCluster cluster, RegistryDump expected)
            throws IOException {
        for (ServerNode node : cluster.nodes()) {
            assertSaysAfterStart(node, expected);
        }
    }

    /** The same of one member. */
    public static void assertSaysAfterStart(ServerNode node, RegistryDump expected)
            throws IOException {
        boolean real = !(node.kind() instanceof CatamaranServer);
        if (node.kind() instanceof NacosServer nacos && nacos.version().startsWith("2.0.")) {
            rebuildLists(node);
        }
        assertSays(node, expected, difference -> real && isTakenForEphemeral(difference));
        List<String> left =
                new LiveDump(node.api(), GoldenLoad.groups()).read().differencesTo(expected);
        if (!left.isEmpty()) {
            System.err.println(
                    "TAKEN FOR EPHEMERAL by "
                            + node
                            + ", which replayed overrides first: "
                            + left.size()
                            + " instances of services with overrides");
        }
    }

    /**
     * Nacos 2.0 may load its raft snapshot before anything listens for changes. The first read of a
     * service then fills the cached list, and marks all its instances as ephemeral. A read of the
     * upgrade metrics, which the tool's readiness check also makes, rebuilds every list.
     */
    private static void rebuildLists(ServerNode node) throws IOException {
        assertThat(node.api().get("/v1/ns/upgrade/ops/metrics", Map.of()).isOk()).isTrue();
    }

    private static boolean isTakenForEphemeral(String difference) {
        return difference.endsWith("/ephemeral: true, expected false")
                && GoldenLoad.hasOverride(difference.substring(0, difference.indexOf('/')));
    }

    private static void assertSays(
            ServerNode node, RegistryDump expected, Predicate<String> allowed) {
        if (isSince3(node.kind())) {
            AdminDump admin = new AdminDump(node.api(), GoldenLoad.groups());
            awaitDump(node.toString(), admin::read, expected, allowed);
            return;
        }
        LiveDump live = new LiveDump(node.api(), GoldenLoad.groups());
        awaitDump(node.toString(), live::read, expected, allowed);
        if (hasV2(node.kind())) {
            RegistryDump inV2 = expected.only(LiveDump::isInV2);
            awaitDump("v2 of " + node, live::readV2, inV2, difference -> false);
        }
    }

    private static void awaitDump(
            String what,
            Callable<RegistryDump> dump,
            RegistryDump expected,
            Predicate<String> allowed) {
        await().atMost(SETTLED)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(
                        () ->
                                assertThat(dump.call().differencesTo(expected))
                                        .as(what)
                                        .allMatch(allowed));
    }

    /** Whether the server lists services by the v2 API: from 2.2 on. */
    private static boolean hasV2(ServerKind kind) {
        return kind instanceof NacosServer real && !hasTwoStacks(real);
    }

    private static boolean isSince3(ServerKind kind) {
        return kind instanceof NacosServer real && real.version().startsWith("3.");
    }

    private static boolean hasTwoStacks(NacosServer real) {
        return List.of("2.0.4", "2.1.2").contains(real.version());
    }
}
