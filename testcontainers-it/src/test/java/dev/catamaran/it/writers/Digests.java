package dev.catamaran.it.writers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.digest.Digest;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.admin.ClusterStatus;
import dev.catamaran.tool.live.admin.MemberApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Digests: those that members of ours keep of all their records, and those of anybody's answers.
 */
public final class Digests {

    private static final Duration SETTLED = Duration.ofMinutes(4);

    private Digests() {}

    /** Every store that the phase keeps up has the same digest on all members. Nobody may write. */
    public static void assertEqual(List<String> members) {
        assertEqual(members, () -> {});
    }

    /** The same, with an action before each comparison. */
    public static void assertEqual(List<String> members, Writers.Interlude beforeEach) {
        try (MemberApi api = new MemberApi()) {
            await("one digest on " + members)
                    .atMost(SETTLED)
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> {
                                beforeEach.run();
                                assertThat(of(api, members)).hasSize(1).doesNotContain("");
                            });
        }
    }

    private static Set<String> of(MemberApi api, List<String> members) throws IOException {
        Set<String> digests = new TreeSet<>();
        for (String member : members) {
            ClusterStatus status = api.status(member);
            if (status.phase() != Phase.FINALIZED) {
                digests.add(status.legacyDigest());
            }
            if (status.phase() != Phase.LEGACY) {
                digests.add(status.jraftDigest());
            }
        }
        return digests;
    }

    /** The digest of the {@code hosts} in a list of instances, without their health. */
    static Digest ofListed(ServiceKey service, JsonNode hosts) {
        RegistryTable table = RegistryTable.EMPTY;
        for (JsonNode host : hosts) {
            Map<String, String> labels = new TreeMap<>();
            host.path("metadata")
                    .forEachEntry((name, value) -> labels.put(name, value.asString("")));
            InstanceKey key = keyOf(service, host);
            table =
                    table.with(
                            InstanceRecord.persistent(
                                    key,
                                    host.path("weight").asDouble(0),
                                    host.path("enabled").asBoolean(false),
                                    labels));
        }
        return table.digest();
    }

    /** The key of one instance in such a list. */
    static InstanceKey keyOf(ServiceKey service, JsonNode host) {
        return new InstanceKey(
                service,
                host.path("ip").asString(""),
                host.path("port").asInt(0),
                host.path("clusterName").asString(""));
    }
}
