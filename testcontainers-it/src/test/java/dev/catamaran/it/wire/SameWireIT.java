package dev.catamaran.it.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import dev.catamaran.it.wire.IntendedDifference.Comparison;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends the naming requests of the official SDKs to a real Nacos and to a member. Every reply and
 * push must be the same, but for the {@link IntendedDifference}s.
 */
@InSuite(Suite.REAL_CLIENTS)
@Tag("full")
class SameWireIT {

    private final SoftAssertions softly = new SoftAssertions();

    @Test
    void answersAsNacos14BeforeTheSwitch() throws Exception {
        List<Script> scripts = Script.against(1);
        compare(Comparison.LEGACY, atNacos(1, "1.4", scripts), atMember(Phase.LEGACY, scripts));
        softly.assertAll();
    }

    /** Nacos 1.x has no gRPC, so 2.5 is the reference for it in every phase. */
    @Test
    void answersAsNacos25AfterTheSwitchAndOverGrpc() throws Exception {
        List<Script> scripts = Script.against(2);
        List<Message> nacos = atNacos(2, "2.5", scripts);
        compare(Comparison.FINALIZED, nacos, atMember(Phase.FINALIZED, scripts));

        // the first script turns the health checks off
        List<Script> grpc = new ArrayList<>(scripts.subList(0, 1));
        scripts.stream().filter(Script::isGrpc).forEach(grpc::add);
        compare(Comparison.LEGACY_GRPC, overGrpc(nacos), overGrpc(atMember(Phase.LEGACY, grpc)));
        softly.assertAll();
    }

    private static List<Message> overGrpc(List<Message> messages) {
        return messages.stream().filter(message -> message.script().isGrpc()).toList();
    }

    private void compare(Comparison comparison, List<Message> nacos, List<Message> member) {
        assertThat(member).hasSameSizeAs(nacos);
        Set<IntendedDifference> seen = EnumSet.noneOf(IntendedDifference.class);
        List<String> unintended = new ArrayList<>();
        for (int i = 0; i < nacos.size(); i++) {
            for (Message.Difference difference : nacos.get(i).differences(member.get(i))) {
                IntendedDifference.in(comparison).stream()
                        .filter(intended -> intended.covers(difference))
                        .findFirst()
                        .ifPresentOrElse(seen::add, () -> unintended.add(difference.toString()));
            }
        }
        long pushes = nacos.stream().filter(Message::isPush).count();
        System.out.printf(
                "%s: %d replies, %d pushes, %d intended differences%n",
                comparison, nacos.size() - pushes, pushes, seen.size());
        softly.assertThat(String.join("\n", unintended))
                .as("differences in %s", comparison)
                .isEmpty();
        softly.assertThat(seen)
                .as("intended differences that occur in %s", comparison)
                .containsAll(IntendedDifference.in(comparison));
    }

    private List<Message> atNacos(int major, String version, List<Script> scripts)
            throws Exception {
        List<SuppliedNacos> given =
                SuppliedNacos.given(major).stream()
                        .filter(nacos -> nacos.distribution().is(version))
                        .toList();
        assumeFalse(
                given.isEmpty(),
                "NOT RUN without a Nacos " + version + " in -D" + SuppliedNacos.property(major));
        SuppliedServer server =
                new SuppliedServer(given.get(0), Map.of())
                        // as Nacos's start script does
                        .setting("server.max-http-header-size", "524288")
                        // later 1.4 releases lose the form of a POST unless a filter has read it
                        .setting(
                                "spring.mvc.hiddenmethod.filter.enabled",
                                Boolean.toString(major == 1))
                        // Derby is slow to open on a busy machine
                        .setting("db.pool.config.connectionTimeout", "120000");
        try (ServerCluster nacos = ClusterPlan.of(server, 1).standalone().prepare()) {
            nacos.start();
            nacos.awaitUp();
            return play(scripts, nacos.node(0).address(), server.title());
        }
    }

    private List<Message> atMember(Phase phase, List<Script> scripts) throws Exception {
        try (ServerCluster member = ClusterPlan.of(OurCluster.kind(), 1).prepare()) {
            member.start();
            member.awaitUp();
            if (phase == Phase.FINALIZED) {
                Stream.of(Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED)
                        .forEach(next -> OurCluster.climb(member.addresses(), next));
            }
            return play(scripts, member.node(0).address(), "a member in " + phase);
        }
    }

    /** The clients stay connected to the end, so that a push too many is noticed. */
    private List<Message> play(List<Script> scripts, String address, String server)
            throws IOException, InterruptedException {
        List<ScriptedClient> clients = new ArrayList<>();
        List<Message> messages = new ArrayList<>();
        try {
            for (Script script : scripts) {
                ScriptedClient client = new ScriptedClient(script, address);
                clients.add(client);
                messages.addAll(client.play());
            }
            softly.assertThat(clients)
                    .as("unexpected pushes of %s", server)
                    .flatMap(ScriptedClient::unexpectedPushes)
                    .isEmpty();
        } finally {
            for (ScriptedClient client : clients) {
                client.close();
            }
        }
        softly.assertThat(messages)
                .as("lines of requests.txt that timed out at %s", server)
                .filteredOn(message -> message.tree().has("timedOut"))
                .map(message -> message.step().line())
                .isEmpty();
        return messages;
    }
}
