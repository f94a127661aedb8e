package dev.catamaran.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutOfServiceTest {

    private static final String A = "10.0.0.1:8848";
    private static final String B = "10.0.0.2:8848";
    private static final String C = "10.0.0.3:8848";

    private static boolean serves(List<String> listed, List<String> unlistedBy) {
        return new OutOfService(() -> Membership.ofPlanned(A, listed), () -> unlistedBy)
                .get()
                .isEmpty();
    }

    /** What it holds is of the past from then on, and nothing tells it so. */
    @Test
    void aMemberServesNobodyOnceMostOthersGoByListsWithoutIt() {
        assertThat(serves(List.of(A), List.of())).isTrue();
        assertThat(serves(List.of(A, B, C), List.of())).isTrue();
        assertThat(serves(List.of(A, B, C), List.of(B))).as("a mistake in one list").isTrue();
        assertThat(serves(List.of(A, B, C), List.of(B, C))).isFalse();
        assertThat(serves(List.of(A, B), List.of(B))).isFalse();
    }

    @Test
    void saysWhoGoesOnWithoutItAndWhatToDo() {
        OutOfService left =
                new OutOfService(() -> Membership.ofPlanned(A, List.of(A, B)), () -> List.of(B));

        assertThat(left.get().orElseThrow())
                .startsWith("[" + B + "] go by a list without this member " + A)
                .contains("If it has left, stop it", "POST /catamaran/v1/members");
    }

    @Test
    void aMemberServesNobodyBesideRealServersWhoseGroupsItIsNotIn() {
        Membership beside = new Membership(A, List.of(A, B), List.of(A), false, "");

        assertThat(new OutOfService(() -> beside, List::of).get().orElseThrow())
                .startsWith(
                        "the member list names Nacos servers that are not to be replaced ["
                                + B
                                + "]");
    }
}
