package dev.catamaran.server.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServiceLimitsTest {
    private static final ServiceKey KEY = ServiceKey.of("", "", "s");

    private static InstanceRecord instance(int port, int bytes) {
        return InstanceRecord.persistent(
                new InstanceKey(KEY, "127.0.0.1", port, ""),
                1,
                true,
                Map.of("a", "x".repeat(bytes)));
    }

    @Test
    void aServiceMayNotOutgrowThe1xStoreWhileItIsMirroredThere() {
        ServiceEntry service = ServiceEntry.of(instance(0, 2_000_000));
        for (int port = 1; port < 4; port++) {
            service = service.withInstance(instance(port, 2_000_000));
        }
        Optional<ServiceEntry> stored = Optional.of(service);
        RegistryCommand oneMore = new RegistryCommand.PutInstance(instance(9, 2_000_000));

        assertThat(ServiceLimits.refusal(stored, oneMore, true)).isPresent();
        assertThat(ServiceLimits.refusal(stored, oneMore, false)).isEmpty();
        assertThat(
                        ServiceLimits.refusal(
                                stored,
                                new RegistryCommand.PutInstance(instance(0, 1_900_000)),
                                true))
                .isEmpty();
    }
}
