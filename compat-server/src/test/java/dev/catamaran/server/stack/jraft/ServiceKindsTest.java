package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.jraft.GroupState.UnreadableEntryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceKindsTest {
    private static final ServiceKey KEY = ServiceKey.of("", "", "web");
    private static final ServiceRecord RECORD = ServiceRecord.of(KEY, 0.5f, Map.of("team", "a"));
    private static final ClusterRecord CLUSTER =
            ClusterRecord.ofDefaults(new ClusterKey(KEY, "east"));

    private final JRaftRegistry registry = new JRaftRegistry();
    private final ServicesState state = new ServicesState(registry);
    private final List<WriteRequest> log = new ArrayList<>();
    private final ServiceKinds kinds = new ServiceKinds(registry, state, this::write);
    private int entriesPerWrite = Integer.MAX_VALUE;

    @BeforeEach
    void store() {
        write(ServicesState.put(RECORD));
        write(ServicesState.putCluster(RECORD, CLUSTER));
        log.clear();
    }

    private CompletableFuture<WriteResult> write(WriteRequest request) {
        try {
            for (WriteRequest entry :
                    state.plan(request).stream().limit(entriesPerWrite).toList()) {
                log.add(entry);
                state.apply(entry, log.size());
            }
        } catch (UnreadableEntryException e) {
            throw new AssertionError(e);
        }
        return CompletableFuture.completedFuture(new WriteResult.Done());
    }

    private void assertStored(boolean ephemeral) {
        ServiceEntry entry = registry.explicitEntry(KEY).orElseThrow();
        assertThat(entry.service()).isEqualTo(RECORD.withEphemeral(ephemeral));
        assertThat(entry.clusters().values()).containsExactly(CLUSTER);
    }

    @Test
    void theKindFollowsTheInstancesAndStaysWithoutAny() {
        kinds.correct();
        assertThat(log).isEmpty();

        kinds.leasesAre(KEY::equals);
        kinds.correct();
        kinds.leasesAre(key -> false);
        kinds.correct();
        assertStored(true);
        assertThat(log).extracting(WriteRequest::getOperation).containsExactly("DELETE", "CHANGE");

        registry.putInstance(
                InstanceRecord.persistent(
                        new InstanceKey(KEY, "127.0.0.9", 80, ""), 1, true, Map.of()));
        kinds.leasesAre(KEY::equals);
        kinds.correct();
        assertStored(false);
        assertThat(registry.table().instanceCount()).isEqualTo(1);
    }

    @Test
    void aLeaderThatDiesAfterTheDeleteLosesNothing() {
        kinds.leasesAre(KEY::equals);
        entriesPerWrite = 1;
        kinds.correct();
        assertStored(true);

        entriesPerWrite = Integer.MAX_VALUE;
        kinds.correct();
        kinds.correct();
        assertThat(log)
                .extracting(WriteRequest::getOperation)
                .containsExactly("DELETE", "DELETE", "CHANGE");
    }

    @Test
    void aPlainDeleteRemovesTheRecord() {
        write(ServicesState.remove(KEY));

        assertThat(registry.table().entry(KEY)).isEmpty();
    }
}
