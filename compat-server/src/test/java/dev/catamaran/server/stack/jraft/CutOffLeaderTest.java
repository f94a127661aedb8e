package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.RegistryCommand.RemoveInstance;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class CutOffLeaderTest {

    private static final long EPOCH = 7;

    @TempDir private Path root;

    /** Another leader may hold by then what a client wants deleted (found under packet loss). */
    @Test
    void doesNotSayThatSomethingIsGone() throws IOException {
        FixedWatch watch = new FixedWatch(FixedWatch.in(Phase.JRAFT, EPOCH));
        try (ThreeMembers members = ThreeMembers.started(root, watch)) {
            members.awaitReady();
            JRaftServer leader = members.leaderOf(Groups.INSTANCES);
            CompletableFuture.allOf(
                            members.all().stream()
                                    .filter(other -> other != leader)
                                    .map(other -> CompletableFuture.runAsync(other::close))
                                    .toArray(CompletableFuture[]::new))
                    .join();
            ServiceKey orders = ServiceKey.of("", "", "orders");
            RemoveInstance remove =
                    new RemoveInstance(new InstanceKey(orders, "10.0.0.1", 80, "a"));
            WriteOrigin client = new WriteOrigin(WriteOrigin.Kind.CLIENT, EPOCH);

            assertThat(leader.stack().submit(remove, client).join())
                    .isNotInstanceOf(WriteResult.Done.class);
        }
    }
}
