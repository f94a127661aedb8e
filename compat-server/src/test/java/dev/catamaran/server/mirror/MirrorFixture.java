package dev.catamaran.server.mirror;

import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.time.Clockwork;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A mirror that runs between two stacks in memory. */
abstract class MirrorFixture {

    static final Assignment TO_JRAFT = new Assignment(1, 1, Stack.LEGACY);

    final MemoryStack legacy = new MemoryStack(Stack.LEGACY);
    final MemoryStack jraft = new MemoryStack(Stack.JRAFT);
    final Mirror mirror =
            new Mirror(
                    Map.of(Stack.LEGACY, legacy, Stack.JRAFT, jraft),
                    MirrorSettings.eager(ReconcileLimits.DEFAULT, Duration.ofHours(1)),
                    Clockwork.MACHINE);

    @BeforeEach
    void start() {
        mirror.start();
    }

    @AfterEach
    void stop() {
        mirror.close();
    }

    void awaitEqual() {
        await().atMost(Duration.ofSeconds(20))
                .until(() -> legacy.table().digest().equals(jraft.table().digest()));
    }

    static InstanceKey key(String service, int port) {
        return new InstanceKey(ServiceKey.of("", "", service), "10.0.0.1", port, "");
    }

    static RegistryCommand put(String service, int port, String value) {
        return new RegistryCommand.PutInstance(
                InstanceRecord.persistent(key(service, port), 1, true, Map.of("v", value)));
    }
}
