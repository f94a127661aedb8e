package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v2.LogEntries;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.registry.v2.SnapshotBodies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupStateMachineTest {

    @TempDir Path folder;

    /** Success would cut the log, and EIO would stop the group. */
    @Test
    void aSnapshotThatWouldNotBeLoadedIsNotSaved() {
        SnapshotWriter writer = storage().create();
        CompletableFuture<Status> end = new CompletableFuture<>();

        new GroupStateMachine("any", new Oversized(), Runnable::run)
                .onSnapshotSave(writer, end::complete);

        assertThat(end.join().getRaftError()).isEqualTo(RaftError.EBUSY);
        assertThat(end.join().getErrorMsg()).contains("larger heap");
        assertThat(writer.listFiles()).isEmpty();
    }

    @Test
    void aSkippedEntryIsNamedAndKeepsTheLogFromBeingCut() {
        GroupStateMachine machine = instances();
        InstanceKey key = new InstanceKey(ServiceKey.of("", "G", "db"), "127.0.0.7", 80, "A");
        WriteRequest write =
                InstancesState.add(InstanceRecord.persistent(key, 1, true, Map.of()), 0).toBuilder()
                        .setOperation("MOVE")
                        .build();

        for (long index = 7; index < 30; index++) {
            machine.apply(ByteBuffer.wrap(LogEntries.encode(write)), index);
        }

        List<Loss> named = machine.damage().findings();
        assertThat(named.get(0).toString())
                .contains(
                        "record-unreadable " + Groups.INSTANCES + " index 7",
                        "public##G@@db 127.0.0.7:80",
                        "MOVE",
                        "dropSkipped");
        assertThat(named).hasSize(21).last().asString().contains("3 later entries");
        CompletableFuture<Status> end = new CompletableFuture<>();
        machine.onSnapshotSave(storage().create(), end::complete);
        assertThat(end.join().getRaftError()).isEqualTo(RaftError.EBUSY);
    }

    @Test
    void aCommandThatANacosLeaderIgnoredIsNoDamage() {
        GroupStateMachine machine =
                new GroupStateMachine(
                        Groups.SERVICES, new ServicesState(new JRaftRegistry()), Runnable::run);
        WriteRequest write = ServicesState.setKind(ServiceKey.of("", "G", "db"), true);

        machine.apply(ByteBuffer.wrap(LogEntries.encode(write)), 1);

        assertThat(machine.damage().findings()).isEmpty();
    }

    @Test
    void aSnapshotThatIsRefusedIsNamedByItsFile() throws IOException {
        GroupStateMachine machine = instances();
        LocalSnapshotStorage storage = storage();
        try (SnapshotWriter writer = storage.create()) {
            writer.saveMeta(
                    SnapshotMeta.newBuilder()
                            .setLastIncludedIndex(5)
                            .setLastIncludedTerm(1)
                            .build());
            machine.onSnapshotSave(writer, status -> assertThat(status.isOk()).isTrue());
        }
        Path file = folder.resolve("snapshot_5").resolve(SnapshotArchive.INSTANCES.fileName());
        Files.writeString(file, "damaged");

        try (SnapshotReader reader = storage.open()) {
            assertThat(machine.onSnapshotLoad(reader)).isFalse();
        }

        assertThat(machine.error().orElseThrow()).contains(file.toString(), "empty data folder");
        assertThat(machine.damage().findings())
                .singleElement()
                .asString()
                .contains("record-unreadable", file.toString());
    }

    private static GroupStateMachine instances() {
        return new GroupStateMachine(
                Groups.INSTANCES, new InstancesState(new JRaftRegistry()), Runnable::run);
    }

    private LocalSnapshotStorage storage() {
        return new LocalSnapshotStorage(
                folder.toString(), folder.resolve("temp").toString(), new RaftOptions());
    }

    private static final class Oversized implements GroupState {
        @Override
        public String apply(WriteRequest request, long index) {
            return "";
        }

        @Override
        public Callable<SnapshotFile> capture() {
            return () ->
                    Payloads.pack(
                            SnapshotArchive.INSTANCES, new byte[SnapshotBodies.MAX_BYTES + 1]);
        }

        @Override
        public String snapshotFileName() {
            return SnapshotArchive.INSTANCES.fileName();
        }

        @Override
        public void load(SnapshotFile file) throws IOException {
            Payloads.unpack(file);
        }
    }
}
