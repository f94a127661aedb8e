package dev.catamaran.server.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LoadedLeases;
import dev.catamaran.server.naming.ServiceSnapshot.Selection;
import dev.catamaran.server.stack.MemoryStack;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class NamingServiceTest {
    private static final ServiceKey ORDERS = ServiceKey.of("", "", "orders");

    private final MemoryRegistry registry = new MemoryRegistry(new MemoryStack(Stack.JRAFT));
    private final LeaseService leases = LoadedLeases.of("127.0.0.1:1");
    private final NamingService naming = registry.naming("127.0.0.1:1", leases);

    @Test
    void aDisabledServiceIsRefusedUntilTheSwitch() {
        naming.write(
                        new RegistryCommand.PutService(
                                ServiceRecord.ofDefaults(ORDERS)
                                        .withExtras(LegacyExtras.NONE.with("enabled", "false"))))
                .join();

        assertThatThrownBy(() -> naming.poll(ORDERS))
                .hasMessageContaining("service is disabled now");
        registry.generation = Generation.V2;
        assertThat(naming.poll(ORDERS).entry()).isPresent();
    }

    /** Nacos 1.4 stores it; 2.x refuses it, or takes it for a@@b. */
    @Test
    void aNameWithASecondGroupSeparatorIsNotStoredButCanBeRemoved() {
        ServiceKey key = ServiceKey.of("", "", "a@@b@@c");
        InstanceRecord instance =
                InstanceRecord.persistent(
                        new InstanceKey(key, "127.0.0.9", 80, ""), 1, true, new TreeMap<>());
        RegistryCommand put = new RegistryCommand.PutService(ServiceRecord.ofDefaults(key));

        assertThatThrownBy(() -> naming.register(instance))
                .isInstanceOf(BadRequest.class)
                .hasMessageContainingAll("'serviceName'", "@@");
        assertThatThrownBy(() -> naming.update(instance)).isInstanceOf(BadRequest.class);
        assertThatThrownBy(() -> naming.write(put)).isInstanceOf(BadRequest.class);
        naming.deregister(instance.key(), false).join();

        registry.write(put).join();
        naming.register(instance).join();
        assertThat(naming.find(instance.key(), false)).isPresent();
        naming.deregister(instance.key(), false).join();
        naming.removeService(key).join();
        assertThat(naming.exists(key)).isFalse();
    }

    @Test
    void aRecordOfTheOtherKindConflictsAfterTheSwitch() {
        naming.write(new RegistryCommand.PutService(ServiceRecord.ofDefaults(ORDERS))).join();
        naming.register(
                        new InstanceRecord(
                                new InstanceKey(ORDERS, "127.0.0.9", 80, ""),
                                1,
                                true,
                                true,
                                true,
                                new TreeMap<>(),
                                "",
                                LegacyExtras.NONE))
                .join();
        HandOverCheck check = new HandOverCheck(registry, leases);

        assertThat(check.get()).isEqualTo(HandOverCheck.Conflicts.NONE);
        registry.generation = Generation.V2;
        assertThat(check.get().wrongKind()).containsExactly(ORDERS.text());
    }

    /** The Python SDK registers in the cluster "None", and then names no cluster. */
    @Test
    void afterTheSwitchACallWithoutAClusterMeansTheInstanceAtItsAddress() {
        InstanceKey registered = new InstanceKey(ORDERS, "127.0.0.9", 80, "None");
        InstanceKey unnamed = new InstanceKey(ORDERS, "127.0.0.9", 80, "");
        InstanceKey otherPort = new InstanceKey(ORDERS, "127.0.0.9", 81, "");
        naming.register(
                        new InstanceRecord(
                                registered,
                                1,
                                true,
                                true,
                                true,
                                new TreeMap<>(),
                                "",
                                LegacyExtras.NONE))
                .join();

        assertThat(naming.inAnyCluster(unnamed)).isEqualTo(unnamed);
        registry.generation = Generation.V2;
        assertThat(naming.inAnyCluster(unnamed)).isEqualTo(registered);
        assertThat(naming.inAnyCluster(otherPort)).isEqualTo(otherPort);
    }

    @Test
    void aHeartbeatForAPersistentInstanceMakesNoEphemeralOne() {
        InstanceKey key = new InstanceKey(ORDERS, "127.0.0.9", 80, "");
        InstanceRecord first = InstanceRecord.persistent(key, 1, true, new TreeMap<>());
        InstanceRecord heavier = InstanceRecord.persistent(key, 5, true, new TreeMap<>());

        assertThat(naming.beat(key, Optional.of(first)).join().known()).isTrue();
        assertThat(naming.beat(key, Optional.of(heavier)).join().known()).isTrue();

        assertThat(naming.find(key, true)).isEmpty();
        assertThat(naming.find(key, false).orElseThrow().weight()).isEqualTo(1);
    }

    @Test
    void hostsHaveTheFormatOf2xOverGrpcAndAfterTheSwitch() {
        InstanceKey key = new InstanceKey(ORDERS, "127.0.0.9", 80, "");
        naming.register(
                        InstanceRecord.persistent(
                                key,
                                1,
                                true,
                                new TreeMap<>(Map.of("preserved.ip.delete.timeout", "90000"))))
                .join();
        Selection http = new Selection("", false, false);
        String before = naming.poll(ORDERS).hosts(http).json();
        String grpc = naming.poll(ORDERS).hosts(Selection.ofV2("", false)).json();
        registry.generation = Generation.V2;

        assertThat(before).contains("\"serviceName\":\"orders\"").doesNotContain("ipDeleteTimeout");
        assertThat(naming.poll(ORDERS).hosts(http).json())
                .isEqualTo(grpc)
                .contains(
                        "\"serviceName\":\"DEFAULT_GROUP@@orders\"",
                        "\"instanceHeartBeatInterval\":5000",
                        "\"instanceHeartBeatTimeOut\":15000",
                        "\"ipDeleteTimeout\":90000",
                        "\"instanceIdGenerator\":\"simple\"");
    }
}
