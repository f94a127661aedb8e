package dev.catamaran.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberEvidence.Sightings;
import dev.catamaran.judgement.MemberEvidence.Source;
import dev.catamaran.server.member.identity.Belonging;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Members of several clusters in one list. */
class StrangersTest {

    private static final String A = "10.0.0.1:8848";
    private static final String B = "10.0.0.2:8848";
    private static final String C = "10.0.0.3:8848";

    private static Strangers seenByA(int voters, Belonging own, MemberInfo... others) {
        return new Strangers(A, () -> own, () -> voters, () -> List.of(others));
    }

    private static MemberInfo member(String address, String cluster, int services) {
        MemberInfo.Said said =
                new MemberInfo.Said(
                        Source.REPORT,
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        LegacyNeighbour.OWN,
                        new TreeMap<>(),
                        new Belonging(cluster, services));
        return new MemberInfo(
                address,
                false,
                MemberInfo.Kind.CATAMARAN,
                Optional.of(said),
                MemberInfo.Reach.GOOD,
                Sightings.NONE);
    }

    /** They begin without having spoken, so what they have in common makes the id. */
    @Test
    void twoAdoptedClustersAreToldApartAndMembersOfOneAreNot() {
        String one = Belonging.adopted(List.of("10.0.0.1:8848", "10.0.0.2:8848"));

        assertThat(Belonging.adopted(List.of("10.0.0.2:8848", "10.0.0.1:8848"))).isEqualTo(one);
        assertThat(Belonging.differ(one, Belonging.adopted(List.of("10.0.0.3:8848")))).isTrue();
        assertThat(Belonging.differ(one, Belonging.JOINED)).isFalse();
    }

    @Test
    void whoBelongsNowhereYetOrToTheSameClusterIsNoStranger() {
        Strangers none =
                seenByA(
                        1,
                        new Belonging("1f", 5),
                        member(B, "", 0),
                        member(C, "1f", 5),
                        member("10.0.0.4:8848", Belonging.JOINED, 5),
                        MemberInfo.unknown("10.0.0.5:8848", MemberInfo.Reach.NEVER));

        assertThat(none.areListed()).isFalse();
        assertThat(none.prevail()).isFalse();
        assertThat(none.told()).isEmpty();
    }

    @Test
    void namesEachClusterWhatItHoldsAndTheWayOut() {
        Strangers two = seenByA(1, new Belonging("1f", 5), member(B, "2e", 1), member(C, "3d", 0));

        assertThat(two.told().orElseThrow())
                .contains(A + " belongs to cluster 1f and holds 5 services")
                .contains(B + " belongs to cluster 2e and holds 1 service,")
                .contains(C + " belongs to cluster 3d and holds 0 services")
                .contains("catamaran migrate --from HOME --to URL");
    }

    /** Nothing has to be carried over where only one of them holds something. */
    @Test
    void tellsThoseThatHoldNothingToBeginAnew() {
        assertThat(seenByA(1, new Belonging("1f", 5), member(B, "2e", 0)).told().orElseThrow())
                .contains("Stop [" + B + "], empty their homes")
                .doesNotContain("migrate");
        assertThat(seenByA(1, new Belonging("1f", 0), member(B, "2e", 3)).told().orElseThrow())
                .contains("Stop [" + A + "], empty their homes");
    }

    /** Three that met a fourth go on; the fourth must not serve as if it were all of them. */
    @Test
    void prevailUnlessThisClusterIsAMajorityOfTheList() {
        MemberInfo[] three = {
            member(B, "1f", 5), member(C, "1f", 5), member("10.0.0.4:8848", "2e", 1)
        };
        assertThat(seenByA(3, new Belonging("1f", 5), three).prevail()).isFalse();
        assertThat(seenByA(1, new Belonging("2d", 5), three).prevail()).isTrue();
        assertThat(seenByA(1, new Belonging("1f", 5), member(B, "2e", 1)).prevail()).isTrue();
    }

    @Test
    void onlyIdsThatTellClustersApartAreCompared() {
        assertThat(Strangers.among(new Belonging("", 3), Map.of(B, new Belonging("2e", 1))))
                .isEmpty();
        assertThat(Strangers.among(new Belonging("1f", 3), Map.of(B, new Belonging("2e", 1))))
                .containsOnlyKeys(B);
    }
}
