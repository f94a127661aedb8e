package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.Utils;
import com.alipay.sofa.jraft.util.concurrent.SingleThreadExecutor;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class AppendResponseThreadsTest {

    @TempDir private Path root;

    /** A follower bound to one of them heard its leader and never got an entry. */
    @Test
    void threadsOfTheProcessThatHangCutNoFollowerOff() throws IOException {
        CountDownLatch end = new CountDownLatch(1);
        for (SingleThreadExecutor shared : Utils.getDefaultAppendEntriesExecutor()) {
            shared.execute(() -> awaitQuietly(end));
        }
        try (ThreeMembers members =
                ThreeMembers.started(root, new FixedWatch(FixedWatch.in(Phase.JRAFT, 7)))) {
            members.awaitReady();
            assertThat(members.all()).hasSize(3);
        } finally {
            end.countDown();
        }
    }

    private static void awaitQuietly(CountDownLatch end) {
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
