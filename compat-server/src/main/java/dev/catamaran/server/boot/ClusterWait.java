package dev.catamaran.server.boot;

import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.RealClusterLook;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until a real server of the list, or a member that has joined those, says that a member can
 * join. What they are is not guessed: a member that began groups of its own beside theirs would
 * have another truth.
 */
final class ClusterWait {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterWait.class);
    private static final long PAUSE_NANOS = 1_000_000_000;

    private ClusterWait() {}

    /** Returns once they do, however long that takes. */
    static void untilJoinable(ServerSettings settings) throws IOException {
        // a planned seat may still be that of a real server
        List<String> others = settings.others();
        String said = "";
        try (HttpMemberClient client = MemberBeans.client(settings, () -> "")) {
            client.start();
            RealClusterLook look = new RealClusterLook(client);
            for (Optional<String> why = look.whyNotYet(others);
                    why.isPresent();
                    why = look.whyNotYet(others)) {
                if (!why.get().equals(said)) {
                    said = why.get();
                    LOG.info("waits-to-join because=\"{}\"", said);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
                if (Thread.currentThread().isInterrupted()) {
                    throw new IOException("interrupted while waiting for " + others);
                }
            }
        }
        LOG.info("joins members={}", others);
    }
}
