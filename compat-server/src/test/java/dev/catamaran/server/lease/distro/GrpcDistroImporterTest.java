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
        InstanceRecord instance =
                new InstanceRecord(
                        KEY, 1, true, true, true, new TreeMap<>(), "", LegacyExtras.NONE);
        DistroMessage change =
                DistroMessage.of(
                        DistroMessage.Operation.CHANGE,
                        CLIENT,
                        ClientData.single(CLIENT, List.of(instance)));
        importer.answer(DistroMessage.JSON.writeValueAsBytes(change), "connection");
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
