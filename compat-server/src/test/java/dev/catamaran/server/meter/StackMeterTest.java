package dev.catamaran.server.meter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StackMeterTest {

    private static final ServiceKey ORDERS = ServiceKey.of("", "", "orders");
    private static final RegistryCommand PUT =
            new RegistryCommand.PutInstance(
                    InstanceRecord.persistent(
                            new InstanceKey(ORDERS, "10.0.0.1", 80, ""), 1, true, Map.of()));
    private static final WriteOrigin CLIENT = new WriteOrigin(WriteOrigin.Kind.CLIENT, 1);
    private static final WriteOrigin MIRROR = new WriteOrigin(WriteOrigin.Kind.MIRROR, 1);

    private final AtomicLong nowNanos = new AtomicLong();
    private final PrometheusMeterRegistry registry = Registries.empty();
    private final StackMeter meter = new StackMeter(registry, nowNanos::get);
    private final MemoryStack jraft = new MemoryStack(Stack.JRAFT);
    private final RegistryStack counted = meter.over(jraft);

    @Test
    void clientsWritesAreTimedByStackAndEnd() {
        jraft.gate(
                (command, origin) -> {
                    nowNanos.addAndGet(3_000_000);
                    return new WriteResult.Done();
                });
        counted.submit(PUT, CLIENT).join();
        jraft.gate((command, origin) -> new WriteResult.NotNow("fenced"));
        counted.submit(PUT, CLIENT).join();

        assertThat(text())
                .contains("write_seconds_bucket{outcome=\"done\",stack=\"jraft\",le=\"0.0025\"} 0")
                .contains("write_seconds_bucket{outcome=\"done\",stack=\"jraft\",le=\"0.005\"} 1")
                .contains("write_seconds_sum{outcome=\"done\",stack=\"jraft\"} 0.003")
                .contains("write_seconds_count{outcome=\"not_now\",stack=\"jraft\"} 1")
                .contains("write_seconds_count{outcome=\"done\",stack=\"legacy\"} 0")
                .contains("mirror_copied_total{record=\"instance\"} 0");
    }

    @Test
    void copiesAreCountedByTheKindOfTheirRecord() {
        counted.submit(PUT, MIRROR).join();
        counted.submit(PUT, MIRROR).join();
        counted.submit(new RegistryCommand.PutService(ServiceRecord.ofDefaults(ORDERS)), MIRROR)
                .join();
        jraft.gate((command, origin) -> new WriteResult.Unknown("no answer"));
        counted.submit(PUT, MIRROR).join();

        assertThat(text())
                .contains("mirror_copied_total{record=\"instance\"} 2")
                .contains("mirror_copied_total{record=\"service\"} 1")
                .contains("mirror_failed_total{record=\"instance\"} 1")
                .contains("write_seconds_count{outcome=\"done\",stack=\"jraft\"} 0");
    }

    @Test
    void everythingElseIsTheStacksOwn() {
        jraft.put(PUT);

        assertThat(counted.table()).isSameAs(jraft.table());
        assertThat(counted.stack()).isEqualTo(Stack.JRAFT);
        assertThat(counted.status()).isEqualTo(jraft.status());
        assertThat(counted.complete()).isTrue();
        jraft.complete(false);
        assertThat(counted.complete()).as("a method with a default").isFalse();
    }

    private String text() {
        return registry.scrape();
    }
}
