package dev.catamaran.tool.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Difference;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.records.RecordSet;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class VerificationTest {

    private static final ServiceKey KEY = new ServiceKey("public", "G", "s");
    private static final ServiceEntry EMPTY = ServiceEntry.of(ServiceRecord.ofDefaults(KEY));
    private static final ServiceEntry PROBED =
            EMPTY.withInstance(
                    InstanceRecord.persistent(
                                    new InstanceKey(KEY, "127.0.0.7", 80, "A"),
                                    1,
                                    true,
                                    new TreeMap<>())
                            .withHealthy(false));
    private static final ServiceEntry MANUAL =
            PROBED.withCluster(
                    new ClusterRecord(
                            new ClusterKey(KEY, "A"),
                            new HealthChecker.None(),
                            80,
                            true,
                            new TreeMap<>(),
                            LegacyExtras.NONE));

    @Test
    void whatIsNotComparedIsNotShown() {
        assertThat(differences(PROBED, EMPTY))
                .singleElement()
                .extracting(Difference::left)
                .asString()
                .contains("weight=1.0")
                .doesNotContain("healthy", "instanceId");
        assertThat(differences(EMPTY, PROBED))
                .singleElement()
                .extracting(Difference::right)
                .asString()
                .doesNotContain("healthy");
    }

    @Test
    void healthThatWasSetByHandIsShownOnItsOwnSideOnly() {
        assertThat(differences(EMPTY, MANUAL))
                .anyMatch(one -> one.right().contains("healthy=false"));
        assertThat(differences(MANUAL, PROBED))
                .filteredOn(one -> one.field().equals("healthy"))
                .singleElement()
                .extracting(Difference::left, Difference::right)
                .containsExactly("false", "");
    }

    private static List<Difference> differences(ServiceEntry left, ServiceEntry right) {
        return Verification.of(loaded(left), loaded(right), 10).differences();
    }

    private static Loaded.Records loaded(ServiceEntry entry) {
        return new Loaded.Records(RecordSet.of(RegistryTable.of(List.of(entry))), "", false);
    }
}
