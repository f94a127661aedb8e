package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.registry.v2.SnapshotBodies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupStateMachineTest {

    @TempDir Path folder;

    /** Success would cut the log, and EIO would stop the group. */
    @Test
    void aSnapshotThatWouldNotBeLoadedIsNotSaved() {
        SnapshotWriter writer =
                new LocalSnapshotStorage(
                                folder.toString(),
                                folder.resolve("temp").toString(),
                                new RaftOptions())
                        .create();
        CompletableFuture<Status> end = new CompletableFuture<>();

        new GroupStateMachine("any", new Oversized(), Runnable::run)
                .onSnapshotSave(writer, end::complete);

        assertThat(end.join().getRaftError()).isEqualTo(RaftError.EBUSY);
        assertThat(end.join().getErrorMsg()).contains("larger heap");
        assertThat(writer.listFiles()).isEmpty();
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
