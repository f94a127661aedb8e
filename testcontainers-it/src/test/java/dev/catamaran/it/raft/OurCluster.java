package dev.catamaran.it.raft;

import static org.awaitility.Awaitility.await;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.MemberApi;
import dev.catamaran.tool.members.LaunchSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Three members of ours, and the way up through the phases. */
public final class OurCluster {

    /** An order may have to wait for the first copy of many records. */
    private static final Duration LONG = Duration.ofMinutes(10);

    /** What the launcher adds on Linux. */
    static final String HUGE_PAGES = "-XX:+UseTransparentHugePages";

    private OurCluster() {}

    /** A member of the build that is tested. */
    public static CatamaranServer kind() throws IOException {
        return new CatamaranServer(Distribution.here().server(), List.of());
    }

    /**
     * The same as an operator starts it, not as suites do, whose members are soon gone: both
     * compilers are at work.
     */
    public static CatamaranServer lasting() throws IOException {
        LaunchSpec quick = kind().launch();
        List<String> flags = new ArrayList<>(quick.jvmOptions());
        flags.remove(LaunchSpec.QUICK);
        flags.add(HUGE_PAGES);
        return new CatamaranServer(
                new LaunchSpec(quick.java(), flags, quick.classPath(), quick.mainClass()),
                List.of());
    }

    /** Three servers of a kind, all up; ours are in the phase they start in. */
    public static ServerCluster started(ServerKind kind) throws IOException {
        ServerCluster cluster = ClusterPlan.of(kind, 3).prepare();
        cluster.start();
        cluster.awaitUp();
        return cluster;
    }

    /** Orders the cluster one phase further until every member is there. */
    public static void climb(List<String> members, Phase to) {
        try (MemberApi api = new MemberApi()) {
            await().atMost(LONG)
                    .ignoreExceptions()
                    .until(
                            () -> {
                                boolean there = true;
                                for (String member : members) {
                                    there &= api.status(member).phase() == to;
                                }
                                if (!there) {
                                    api.order(members.get(0), to, to == Phase.FINALIZED);
                                }
                                return there;
                            });
        }
    }

    static List<RaftSeat> seats(ServerCluster cluster) {
        return cluster.nodes().stream().map(RaftSeat::new).toList();
    }
}
