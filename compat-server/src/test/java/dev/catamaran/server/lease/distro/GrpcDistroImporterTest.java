package dev.catamaran.server.lease.distro;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.ClientIds;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.LoadedLeases;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class GrpcDistroImporterTest {
    private static final String SELF = "127.0.0.1:1";
    private static final InstanceKey KEY =
            new InstanceKey(ServiceKey.of("", "", "orders"), "127.0.0.9", 80, "");
    private static final String CLIENT = ClientIds.beating(KEY);

    private final LeaseService leases = LoadedLeases.of(SELF);

    /** No Nacos server is present, so one that sends Distro data is still starting. */
    private final GrpcDistroImporter importer =
            new GrpcDistroImporter(leases, LoadedLeases.alone(SELF, leases), null);

    private void report() throws Exception {
        send(importer, DistroMessage.Operation.CHANGE, CLIENT);
    }

    private static void send(
            GrpcDistroImporter to, DistroMessage.Operation operation, String client) {
        InstanceRecord instance =
                new InstanceRecord(
                        KEY, 1, true, true, true, new TreeMap<>(), "", LegacyExtras.NONE);
        DistroMessage message =
                DistroMessage.of(operation, client, ClientData.single(client, List.of(instance)));
        to.answer(DistroMessage.JSON.writeValueAsBytes(message), "connection");
    }

    @Test
    void aConnectionThatClosedAtARunningServerEndsInTimeAfterAMembershipChange() {
        GrpcDistroImporter joined =
                new GrpcDistroImporter(leases, LoadedLeases.joinedByNacos2(SELF, leases), null);
        send(joined, DistroMessage.Operation.CHANGE, "1_127.0.0.9_4000");
        send(joined, DistroMessage.Operation.DELETE, "1_127.0.0.9_4000");

        assertThat(leases.call(LeaseTable::size)).isEqualTo(1);
        assertThat(LoadedLeases.sizeAfter(leases, 6_000)).isZero();
    }

    @Test
    void aConnectionThatAStartingServerClosesHasTimeToReconnect() {
        send(importer, DistroMessage.Operation.CHANGE, "1_127.0.0.9_4000");
        send(importer, DistroMessage.Operation.DELETE, "1_127.0.0.9_4000");

        assertThat(LoadedLeases.sizeAfter(leases, 10_000)).isEqualTo(1);
    }

    @Test
    void aStartingServerDoesNotBringBackADeregisteredInstance() throws Exception {
        leases.run(
                table -> {
                    // long enough ago for the write's own guard period to be over
                    table.advance(leases.nowMs() - 20_000, System.currentTimeMillis() - 20_000);
                    table.deregister(KEY);
                });

        report();

        assertThat(leases.call(LeaseTable::size)).isZero();
    }

    @Test
    void aStartingServerMayAddAnUnknownInstance() throws Exception {
        report();

        assertThat(leases.call(LeaseTable::size)).isEqualTo(1);
    }
}
