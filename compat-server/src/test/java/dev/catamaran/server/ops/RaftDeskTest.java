package dev.catamaran.server.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberEvidence.Sightings;
import dev.catamaran.judgement.MemberEvidence.Source;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.MemberInfo.Kind;
import dev.catamaran.server.member.MemberInfo.Reach;
import dev.catamaran.server.member.MemberInfo.Said;
import dev.catamaran.server.member.RaftView;
import dev.catamaran.server.member.identity.Belonging;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class RaftDeskTest {

    private static final String A = "10.0.0.1:8848";
    private static final String B = "10.0.0.2:8848";
    private static final RaftView LED_BY_A =
            new RaftView("10.0.0.1:7848", List.of("10.0.0.1:7848"), 2);
    private static final RaftView LED_BY_B =
            new RaftView("10.0.0.2:7848", List.of("10.0.0.1:7848", "10.0.0.2:7848"), 9);

    @Test
    void groupsOfRealServersAreOthersUntilTheUpgradeIsFinal() {
        List<MemberInfo> members =
                List.of(
                        member(A, Kind.CATAMARAN, Reach.GOOD, LED_BY_A),
                        member(B, Kind.REAL, Reach.GOOD, LED_BY_B));

        JsonNode apart = RaftDesk.json(members, false);
        assertThat(apart.path("groups").valueStream().map(group -> group.path("of").asString()))
                .containsExactly("catamaran", "real");
        assertThat(apart.path("answer").asString()).endsWith("every member follows it.");

        JsonNode together = RaftDesk.json(members, true);
        assertThat(together.path("groups")).hasSize(1);
        assertThat(together.path("answer").asString())
                .contains("But look at this: g: " + A + " still takes 10.0.0.1:7848");
    }

    @Test
    void theLastWordOfAMemberThatIsAwayDoesNotCount() {
        JsonNode told =
                RaftDesk.json(
                        List.of(
                                member(
                                        A,
                                        Kind.CATAMARAN,
                                        Reach.GOOD,
                                        new RaftView("", LED_BY_B.peers(), 9)),
                                member(
                                        B,
                                        Kind.CATAMARAN,
                                        new Reach(Optional.of(false), 9, true),
                                        LED_BY_B)),
                        true);

        JsonNode group = told.path("groups").path(0);
        assertThat(group.path("leader").isNull()).isTrue();
        assertThat(group.path("troubles").path(0).path("id").asString()).isEqualTo("no-majority");
        assertThat(group.path("troubles").path(0).path("do").asString()).startsWith("start them;");
    }

    private static MemberInfo member(String address, Kind kind, Reach reach, RaftView view) {
        Said said =
                new Said(
                        Source.REPORT,
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        LegacyNeighbour.UNKNOWN,
                        new TreeMap<>(Map.of("g", view)),
                        Belonging.UNTOLD);
        return new MemberInfo(address, false, kind, Optional.of(said), reach, Sightings.NONE);
    }
}
