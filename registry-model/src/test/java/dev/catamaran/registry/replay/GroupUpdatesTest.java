package dev.catamaran.registry.replay;

import static dev.catamaran.registry.v2.GroupPayloads.ADD;
import static dev.catamaran.registry.v2.GroupPayloads.CHANGE;
import static dev.catamaran.registry.v2.GroupPayloads.DELETE;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.google.protobuf.ByteString;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.decode.Refusal;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.registry.v2.InstanceAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupUpdatesTest {

    private static final ServiceKey KEY = ServiceKey.of("", "", "orders");
    private static final ServiceRecord BARE = ServiceRecord.ofDefaults(KEY);
    private static final ServiceRecord TUNED = ServiceRecord.of(KEY, 0.5f, Map.of("a", "b"));
    private static final ClusterRecord EAST = ClusterRecord.ofDefaults(new ClusterKey(KEY, "east"));
    private static final ClusterRecord WEST = ClusterRecord.ofDefaults(new ClusterKey(KEY, "west"));

    private final Map<InstanceAddress, InstanceRecord> instances = new HashMap<>();
    private final Map<ServiceKey, ServiceEntry> services = new HashMap<>();

    @Test
    void anAddressHoldsOneInstanceWhateverItsCluster() {
        applyInstance(ADD, instanceIn("east"));
        applyInstance(ADD, instanceIn("west"));
        assertThat(instances.values()).containsExactly(instanceIn("west"));

        applyInstance(DELETE, instanceIn("east"));
        assertThat(instances).isEmpty();
    }

    @Test
    void aChangeReplacesAnInstanceButCreatesNone() {
        InstanceRecord down = instanceIn("east").withHealthy(false);
        applyInstance(CHANGE, down);
        assertThat(instances).isEmpty();

        applyInstance(ADD, instanceIn("east"));
        applyInstance(CHANGE, down);
        assertThat(instances.values()).containsExactly(down);
    }

    @Test
    void aChangeKeepsTheKindAndClustersOfAKnownService() {
        applyService(CHANGE, GroupPayloads.encodeService(BARE, List.of(EAST)));
        applyService(CHANGE, GroupPayloads.encodeService(TUNED.withEphemeral(true), List.of(WEST)));

        assertThat(services.values()).containsExactly(ServiceEntry.of(TUNED).withCluster(EAST));
    }

    @Test
    void anAddChangesOnlyTheClustersOfAKnownService() {
        applyService(ADD, GroupPayloads.encodeCluster(TUNED, EAST));
        applyService(ADD, GroupPayloads.encodeCluster(BARE, WEST));

        assertThat(services.values())
                .containsExactly(ServiceEntry.of(TUNED).withCluster(EAST).withCluster(WEST));
    }

    @Test
    void aDeleteRemovesAServiceUnlessItCarriesTheReplacement() {
        applyService(CHANGE, GroupPayloads.encodeService(TUNED, List.of(EAST)));
        applyService(DELETE, GroupPayloads.encodeService(BARE.withEphemeral(true), List.of()));
        assertThat(services.values()).containsExactly(ServiceEntry.of(BARE.withEphemeral(true)));

        applyService(DELETE, GroupPayloads.encodeServiceRemoval(KEY));
        assertThat(services).isEmpty();
    }

    @Test
    void bothAddAndChangeCreateAnOverride() {
        OverrideRecord override = OverrideRecord.of(instanceIn("east"));
        Map<InstanceKey, OverrideRecord> overrides = new HashMap<>();
        for (String put : List.of(ADD, CHANGE)) {
            GroupUpdates.override(request(put, GroupPayloads.encodeOverride(override)))
                    .orThrow()
                    .applyTo(overrides);
            assertThat(overrides.values()).containsExactly(override);

            GroupUpdates.override(
                            request(DELETE, GroupPayloads.encodeOverrideRemoval(override.key())))
                    .orThrow()
                    .applyTo(overrides);
            assertThat(overrides).isEmpty();
        }
    }

    @Test
    void everyGroupRefusesAnUnknownOperation() {
        WriteRequest request = request("MERGE", new byte[0]);
        List<Decoded<?>> results =
                List.of(
                        GroupUpdates.instance(request),
                        GroupUpdates.service(request),
                        GroupUpdates.override(request),
                        GroupUpdates.keyValues(request));

        assertThat(results)
                .allSatisfy(
                        result ->
                                assertThat(result.refused())
                                        .contains(
                                                new Refusal("group g has no operation MERGE", "")));
    }

    private static InstanceRecord instanceIn(String cluster) {
        return InstanceRecord.persistent(
                new InstanceKey(KEY, "127.0.0.9", 80, cluster), 1, true, Map.of());
    }

    private void applyInstance(String operation, InstanceRecord instance) {
        GroupUpdates.instance(request(operation, GroupPayloads.encodeInstance(instance, 0)))
                .orThrow()
                .applyTo(instances);
    }

    private void applyService(String operation, byte[] data) {
        GroupUpdates.service(request(operation, data)).orThrow().applyTo(services);
    }

    private static WriteRequest request(String operation, byte[] data) {
        return WriteRequest.newBuilder()
                .setGroup("g")
                .setOperation(operation)
                .setData(ByteString.copyFrom(data))
                .build();
    }
}
