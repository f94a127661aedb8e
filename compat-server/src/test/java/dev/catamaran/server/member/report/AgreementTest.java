package dev.catamaran.server.member.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.Membership;
import dev.catamaran.server.member.RaftPicture;
import dev.catamaran.server.member.RaftView;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.member.report.MemberRoster.Received;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AgreementTest {

    private static final String A = "127.0.0.1:8848";
    private static final String B = "127.0.0.1:8858";
    private static final String C = "127.0.0.1:8868";
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final AtomicLong nanos = new AtomicLong();
    private final Set<String> cutOff = new HashSet<>();

    @Test
    void aPlanIsAgreedOnlyWhileEveryPlannedMemberNamesItNow() {
        MemberRoster a = goesBy(A, A, B, C);
        assertThat(a.agreement().agreedPlan()).isEmpty();

        take(a, goesBy(B, A, B, C).selfJson());
        take(a, goesBy(C, A, C).selfJson());
        assertThat(a.agreement().agreedPlan()).isEmpty();
        assertThat(a.otherPlans()).containsExactly(Map.entry(C, List.of(A, C)));

        take(a, goesBy(C, A, B, C).selfJson());
        assertThat(a.agreement().agreedPlan()).contains(List.of(A, B, C));

        nanos.addAndGet(INTERVAL.multipliedBy(3).toNanos() + 1);
        assertThat(a.agreement().agreedPlan()).isEmpty();
    }

    @Test
    void aMemberIsKeptByThoseWhoseListsNameIt() {
        MemberRoster a = goesBy(A, A, B, C);
        take(a, goesBy(B, A, B, C).selfJson());
        take(a, goesBy(C, A, B, C).selfJson());
        assertThat(a.agreement().keepersOf(C)).as("not by itself").containsExactly(B);

        take(a, roster(B, Optional.of(C), A, B, C).selfJson());
        assertThat(a.agreement().keepersOf(C)).as("its file lacks it").isEmpty();

        take(a, goesBy(B, A, B).selfJson());
        assertThat(a.agreement().keepersOf(C)).as("it is gone there").isEmpty();
    }

    @Test
    void aVoteIsNeededWhileTooFewOfThoseThatStayFollowALeader() {
        MemberRoster a = goesBy(A, A, B, C);
        take(a, goesBy(B, A, B, C).selfJson());
        assertThat(a.agreement().needsVoteOf(B, groups(A))).as("the third is dead").isTrue();
        assertThat(a.agreement().needsVoteOf(C, groups(A))).isFalse();

        take(a, goesBy(C, A, B, C).selfJson());
        assertThat(a.agreement().needsVoteOf(B, groups(A))).as("all follow").isFalse();

        cutOff.add(C);
        take(a, goesBy(C, A, B, C).selfJson());
        assertThat(a.agreement().needsVoteOf(B, groups(A))).as("the third is cut off").isTrue();
        assertThat(a.agreement().needsVoteOf(C, groups(A))).isFalse();

        take(a, goesBy(C, A, C).selfJson());
        assertThat(a.agreement().needsVoteOf(B, groups(A))).as("the third went ahead").isFalse();
    }

    private SortedMap<String, RaftView> groups(String member) {
        String leader = cutOff.contains(member) ? "" : RaftPicture.peer(B);
        return new TreeMap<>(Map.of("g", new RaftView(leader, List.of(), 1)));
    }

    private MemberRoster goesBy(String self, String... addresses) {
        return roster(self, Optional.empty(), addresses);
    }

    private MemberRoster roster(String self, Optional<String> struck, String... addresses) {
        return new MemberRoster(
                () -> Membership.ofPlanned(self, List.of(addresses)),
                () ->
                        new SelfFacts(
                                Optional.of(Phase.JRAFT),
                                4,
                                true,
                                true,
                                Optional.empty(),
                                groups(self),
                                LegacyNeighbour.EITHER,
                                Belonging.UNTOLD,
                                struck),
                INTERVAL,
                nanos::get);
    }

    private static void take(MemberRoster roster, String json) {
        assertThat(roster.receive(json.getBytes(StandardCharsets.UTF_8), "127.0.0.1").received())
                .isEqualTo(Received.TAKEN);
    }
}
