package dev.catamaran.server.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoutingTest {

    private static Upstream member(Upstream.State state, boolean hasGrpc) {
        return new Upstream(URI.create("http://127.0.0.1:1/nacos"), true, hasGrpc, state);
    }

    private static final Upstream COMPANION =
            new Upstream(URI.create("http://127.0.0.1:2/nacos"), false, true, Upstream.State.UP);

    private static Routing with(Upstream member) {
        return new Routing(List.of(COMPANION, member), true, false);
    }

    @Test
    void aNacosMemberGetsEverythingThatItCanServe() {
        Upstream old = member(Upstream.State.UP, false);
        Upstream current = member(Upstream.State.UP, true);

        assertThat(with(old).forWrites()).containsExactly(old);
        assertThat(with(old).forReads()).containsExactly(old);
        assertThat(with(old).forGrpc()).isEmpty();
        assertThat(with(current).forGrpc()).containsExactly(current);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DOWN", "UNTRIED"})
    void whileAListedMemberDoesNotAnswerCompanionsReadButDoNotWrite(Upstream.State state) {
        Routing routing = with(member(state, true));

        assertThat(routing.forReads()).containsExactly(COMPANION);
        assertThat(routing.forWrites()).isEmpty();
        assertThat(routing.whyNone()).contains("127.0.0.1:1").doesNotContain("127.0.0.1:2");
    }

    @Test
    void aCompanionGetsNoRelayedReadUntilEachListedServerWasProbed() {
        Upstream up = member(Upstream.State.UP, false);

        assertThat(new Routing(List.of(COMPANION), false, false).forRelayedReads()).isEmpty();
        assertThat(with(member(Upstream.State.UNTRIED, false)).forRelayedReads()).isEmpty();
        assertThat(new Routing(List.of(COMPANION, up), false, false).forRelayedReads())
                .containsExactly(up);
        assertThat(with(member(Upstream.State.DOWN, false)).forRelayedReads())
                .containsExactly(COMPANION);
    }

    @Test
    void companionsWriteUntilAStartingMemberServes() {
        assertThat(with(member(Upstream.State.STARTING, true)).forWrites())
                .containsExactly(COMPANION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UP", "DOWN"})
    void byOrderTheCompanionGetsEverything(Upstream.State state) {
        Routing routing = new Routing(List.of(member(state, false), COMPANION), true, false, true);

        assertThat(
                        List.of(
                                routing.forWrites(),
                                routing.forReads(),
                                routing.forLogins(),
                                routing.forGrpc()))
                .containsOnly(List.of(COMPANION));
    }

    @Test
    void anOrderHasNoEffectWhileTheCompanionIsDown() {
        Upstream old = member(Upstream.State.UP, false);
        Upstream down = new Upstream(COMPANION.base(), false, true, Upstream.State.DOWN);

        assertThat(new Routing(List.of(down, old), true, false, true).forWrites())
                .containsExactly(old);
    }

    @Test
    void loginsGoToTheCompanionBeforeANacos2ThatMayNotKnowItsUsersYet() {
        Upstream old = member(Upstream.State.UP, false);
        Upstream current = member(Upstream.State.UP, true);

        assertThat(with(old).forLogins()).containsExactly(old);
        assertThat(with(current).forLogins()).containsExactly(COMPANION, current);
    }

    @Test
    void nobodyWritesBeforeEveryMemberWasTried() {
        assertThat(new Routing(List.of(COMPANION), false, false).forWrites()).isEmpty();
    }
}
