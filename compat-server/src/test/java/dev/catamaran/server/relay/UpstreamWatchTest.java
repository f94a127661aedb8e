package dev.catamaran.server.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.MemberEvidence.Sightings;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.MemberInfo.Kind;
import dev.catamaran.server.member.MemberInfo.Reach;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member that has just started, beside one peer and a companion that may be behind. */
class UpstreamWatchTest {

    private static final String SELF = "127.0.0.1:1";

    private final ScriptedUpstream companion = new ScriptedUpstream();
    private final ScriptedUpstream peer = new ScriptedUpstream();
    private final UpstreamClient client = new UpstreamClient(Map.of());

    private record Directory(List<MemberInfo> members) implements MemberDirectory {
        @Override
        public String self() {
            return SELF;
        }

        @Override
        public List<String> addresses() {
            return members.stream().map(MemberInfo::address).toList();
        }

        @Override
        public List<String> planned() {
            return addresses();
        }
    }

    UpstreamWatchTest() throws IOException {}

    @AfterEach
    void close() {
        client.close();
        peer.close();
        companion.close();
    }

    /** Timed out, not sent, and answered but not yet identified. */
    static Stream<Reach> firstCalls() {
        return Stream.of(Reach.NEVER.failed(false), Reach.NEVER.failed(true), Reach.GOOD);
    }

    @ParameterizedTest
    @MethodSource("firstCalls")
    void theCompanionGetsNoCallWhileThePeerIsUnidentified(Reach reach) {
        Routing routing = probed(MemberInfo.unknown(peer.address(), reach)).get();

        assertThat(routing.forRelayedReads()).isEmpty();
        assertThat(routing.forWrites()).isEmpty();
    }

    @Test
    void theCompanionGetsNoCallAfterTheFirstProbeOfNacosHasFailed() {
        peer.on("/v1/cs/health", exchange -> ScriptedUpstream.answer(exchange, 503, "busy"));

        Routing routing = probed(member(peer.address(), Kind.REAL)).get();

        assertThat(routing.forRelayedReads()).isEmpty();
        assertThat(routing.forWrites()).isEmpty();
    }

    @Test
    void theCompanionServesWhenThePeerStaysSilent() {
        UpstreamWatch watch = probed(MemberInfo.unknown(peer.address(), Reach.NEVER.failed(true)));

        for (int round = 0; round < UpstreamWatch.STARTUP_ROUNDS; round++) {
            watch.probeAll(Runnable::run);
        }

        assertServes(watch.get(), companion);
    }

    @Test
    void theCompanionServesAtOnceBesideAnotherCatamaranMember() {
        assertServes(probed(member(peer.address(), Kind.CATAMARAN)).get(), companion);
    }

    @Test
    void theCompanionServesAMemberWithoutPeersAtOnce() {
        assertServes(probed().get(), companion);
    }

    @Test
    void aNacosServerThatAnswersServesAtOnce() {
        assertServes(probed(member(peer.address(), Kind.REAL)).get(), peer);
    }

    @Test
    void anAvoidedServerGetsNoCallUntilTheOrderEnds() {
        UpstreamWatch watch =
                probed(member(peer.address(), Kind.REAL), member("127.0.0.1:2", Kind.CATAMARAN));
        watch.avoid(peer.address());
        assertServes(watch.get(), companion);
        watch.avoid("");
        assertServes(watch.get(), peer);
    }

    @Test
    void anAvoidedServerServesIfNoOtherDoes() {
        companion.on("/v1/cs/health", exchange -> ScriptedUpstream.answer(exchange, 503, "busy"));
        UpstreamWatch watch = probed(member(peer.address(), Kind.REAL));
        watch.avoid(peer.address());
        assertServes(watch.get(), peer);
    }

    private static void assertServes(Routing routing, ScriptedUpstream server) {
        assertThat(routing.forRelayedReads()).map(Upstream::address).containsOnly(server.address());
        assertThat(routing.forWrites()).map(Upstream::address).containsOnly(server.address());
    }

    private static MemberInfo member(String address, Kind kind) {
        return new MemberInfo(
                address, address.equals(SELF), kind, Optional.empty(), Reach.GOOD, Sightings.NONE);
    }

    /** A watch after its first round of probes. */
    private UpstreamWatch probed(MemberInfo... others) {
        List<MemberInfo> members =
                Stream.concat(Stream.of(member(SELF, Kind.CATAMARAN)), Stream.of(others)).toList();
        URI base = URI.create("http://" + companion.address() + "/nacos");
        UpstreamWatch watch =
                new UpstreamWatch(
                        new RelaySettings("/nacos", List.of(base)), new Directory(members), client);
        watch.probeAll(Runnable::run);
        await().until(
                        () ->
                                watch.get().servers().stream()
                                        .noneMatch(one -> one.state() == Upstream.State.UNTRIED));
        return watch;
    }
}
