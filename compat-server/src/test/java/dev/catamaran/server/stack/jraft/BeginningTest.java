package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberEvidence.Sightings;
import dev.catamaran.judgement.MemberEvidence.Source;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.MemberInfo.Kind;
import dev.catamaran.server.member.MemberInfo.Reach;
import dev.catamaran.server.member.RaftView;
import dev.catamaran.server.member.identity.Belonging;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A member whose home knows nothing of a group, among others. */
class BeginningTest {

    private static final String A = "10.0.0.1:8848";
    private static final String B = "10.0.0.2:8848";
    private static final String C = "10.0.0.3:8848";
    private static final List<String> ALL = List.of(A, B, C);
    private static final MemberInfo C_SILENT = MemberInfo.unknown(C, Reach.NEVER);

    private static Beginning ofA(boolean patient, MemberInfo... others) {
        return Beginning.of("g", A, ALL, List.of(others), patient);
    }

    private static MemberInfo sees(String address, Kind kind, String... voters) {
        List<String> peers =
                Arrays.stream(voters).map(PeerAddresses::peer).map(String::valueOf).toList();
        MemberInfo.Said said =
                new MemberInfo.Said(
                        Source.REPORT,
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        LegacyNeighbour.EITHER,
                        new TreeMap<>(Map.of("g", new RaftView("", peers, 0))),
                        Belonging.UNTOLD);
        return new MemberInfo(address, false, kind, Optional.of(said), Reach.GOOD, Sightings.NONE);
    }

    @Test
    void newMembersBeginTogetherOnceAllHaveSaidThatTheyAreNew() {
        assertThat(ofA(true, sees(B, Kind.CATAMARAN), C_SILENT)).isEqualTo(new Beginning.Waits());
        assertThat(ofA(true, sees(B, Kind.CATAMARAN), sees(C, Kind.CATAMARAN)))
                .isEqualTo(new Beginning.Votes(ALL));
    }

    /** One of three may be broken on the first day. */
    @Test
    void aMajorityBeginsOnceItHasWaitedLongEnough() {
        assertThat(ofA(false, sees(B, Kind.CATAMARAN), C_SILENT))
                .isEqualTo(new Beginning.Votes(ALL));
        assertThat(ofA(false, MemberInfo.unknown(B, Reach.NEVER), C_SILENT))
                .isEqualTo(new Beginning.Waits());
    }

    /** Two new ones would outvote it, and it holds all the records. */
    @Test
    void nobodyBeginsAnewBesideOneThatHasBegunAlone() {
        for (boolean patient : new boolean[] {true, false}) {
            assertThat(ofA(patient, sees(B, Kind.CATAMARAN), sees(C, Kind.CATAMARAN, C)))
                    .isEqualTo(new Beginning.IsLetIn());
        }
    }

    /** Its vote may be the one that the others need. */
    @Test
    void aMemberThatLostItsDiskVotesAgainAtOnce() {
        assertThat(ofA(true, sees(B, Kind.CATAMARAN, A, B, C), C_SILENT))
                .isEqualTo(new Beginning.Votes(ALL));
    }

    /** They have groups of the same names, which are not ours. */
    @Test
    void realServersAreHeardButHaveBegunNothing() {
        assertThat(ofA(true, sees(B, Kind.REAL, B, C), sees(C, Kind.REAL, B, C)))
                .isEqualTo(new Beginning.Votes(ALL));
    }
}
