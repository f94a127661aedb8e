package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.rpc.RpcServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class RaftGroupTest {

    /** Twice in each second would be a million attempts after half a minute. */
    private static final Duration WITHOUT_LEADER = Duration.ofSeconds(12);

    @TempDir Path root;

    @Test
    void whoeverWaitsForALeaderAsksNoOftenerTheLongerItTakes() throws Exception {
        List<String> members = ThreeMembers.freeAddresses();
        JRaftSettings settings =
                JRaftSettings.of(
                        root,
                        members.get(0),
                        members,
                        members,
                        Duration.ofSeconds(2),
                        RaftAccess.MEMBERS);
        KeyValuesState state = new KeyValuesState();
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(2);
        RaftGroup group = new RaftGroup(Groups.KEY_VALUES, state, timer, Runnable::run);
        RaftPort.prepare(settings.access());
        RaftPort port =
                new RaftPort(
                        settings,
                        () -> new Electorate(members, members, false, Set.of()),
                        () -> "");
        try {
            RpcServer server =
                    port.open(
                            new PeerProcessors(
                                    Map.of(), new WriteDispatcher("", Map.of()), group, state),
                            timer,
                            timer);
            group.start(settings, PeerAddresses.configuration(members), server);

            assertThatThrownBy(() -> group.readIndex(WITHOUT_LEADER).join())
                    .isInstanceOf(CompletionException.class)
                    .hasCauseInstanceOf(TimeoutException.class);
            assertThat(timer.getTaskCount()).isLessThan(100);
        } finally {
            group.stop();
            port.close();
            timer.shutdownNow();
        }
    }
}
