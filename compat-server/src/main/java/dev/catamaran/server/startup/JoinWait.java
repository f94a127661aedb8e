package dev.catamaran.server.startup;

import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.report.RealClusterLook;
import dev.catamaran.server.settings.ServerSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until a listed Nacos server, or a member that has joined one, reports that the cluster can
 * be joined. A member that guessed could start raft groups of its own beside those of the cluster,
 * and diverge from them.
 */
final class JoinWait {

    private static final Logger LOG = LoggerFactory.getLogger(JoinWait.class);
    private static final long PAUSE_NANOS = 1_000_000_000;

    private JoinWait() {}

    /** Returns once they do, however long that takes. */
    static void untilJoinable(ServerSettings settings) throws IOException {
        // a planned seat may still be that of a real server
        List<String> others = settings.others();
        String said = "";
        try (HttpMemberClient client = settings.memberClient(() -> "")) {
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
