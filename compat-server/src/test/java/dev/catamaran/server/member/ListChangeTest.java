package dev.catamaran.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ListChangeTest {

    private static final String A = "10.0.0.1:8848";
    private static final String B = "10.0.0.2:8848";
    private static final String C = "10.0.0.3:8848";
    private static final String D = "10.0.0.4:8848";

    private static final MemberPlan ALL = new MemberPlan(A, Set.of(), false, false, "");

    /** Two of ours that have joined a real server C. */
    private static final MemberPlan JOINED = new MemberPlan(A, Set.of(A, B), true, false, "");

    @Test
    void theSameMembersInAnotherFormAreNoChange() {
        assertThat(change(ALL, "# sorted now\n10.0.0.2\n10.0.0.3,10.0.0.1", A, B, C))
                .isInstanceOf(ListChange.Same.class);
    }

    @Test
    void oneMemberMayComeOrLeave() {
        assertThat(taken(ALL, lines(A, B, C, D), A, B, C).planned()).containsExactly(A, B, C, D);
        assertThat(taken(ALL, lines(A, B), A, B, C).listed()).containsExactly(A, B);
    }

    @Test
    void whoIsNamedAndHasLeftIsPlannedNoMore() {
        Membership left = taken(JOINED, lines(A, C), A, B, C);

        assertThat(left.planned()).containsExactly(A);
        assertThat(left.real()).containsExactly(C);
        assertThat(left.inGroups()).containsExactly(A, C);
    }

    @Test
    void anEmptiedOrTornListIsNotTaken() {
        assertThat(refusal(ALL, "", A, B, C)).contains("names nobody");
        assertThat(refusal(ALL, "# all gone\n", A, B, C)).contains("names nobody");
        assertThat(refusal(ALL, lines(A, B) + "10.0.0.3:88", A, B, C)).contains("'10.0.0.3:88'");
        assertThat(refusal(ALL, "10.0.0.1:8848\n10.0.", A, B, C))
                .contains("more than one")
                .contains("[10.0.:8848]");
        assertThat(refusal(ALL, lines(A), A, B, C)).contains("gone [" + B + ", " + C + "]");
    }

    @Test
    void aMemberThatWasStartedAloneIsToldToStartAnewByAListOfMany() {
        assertThat(refusal(ALL, lines(A, B, C), A)).contains("started alone; restart it");
        assertThat(taken(ALL, lines(A, B), A).listed()).containsExactly(A, B);
    }

    @Test
    void aListWithoutThisMemberIsNotTaken() {
        assertThat(refusal(ALL, lines(B, C), A, B, C)).contains("lacks this member " + A);
    }

    @Test
    void oneInThePlaceOfAnotherIsTwoChanges() {
        assertThat(refusal(ALL, lines(A, B, D), A, B, C)).contains("more than one");
    }

    @Test
    void aPlainTextMemberIsNotTakenWhereTheRaftPortSpeaksTls() {
        MemberPlan tls = new MemberPlan(A, Set.of(A, B), false, true, "");

        assertThat(refusal(tls, lines(A, B, C), A, B)).contains("catamaran.jraft.tls.keys");
    }

    @Test
    void aMemberThatServesDoesNotStopItForAListThatNamesAStranger() {
        MemberPlan named = new MemberPlan(A, Set.of(A, B), false, false, "");

        assertThat(refusal(named, lines(A, B, C), A, B))
                .contains("[" + C + "] would be a Nacos server")
                .contains("catamaran.planned");
        assertThat(taken(named, lines(A, B), A, B, C).sharesGroups()).isTrue();
    }

    @Test
    void aSecondChangeWaitsUntilTheOthersHaveMadeTheFirst() {
        SortedMap<String, List<String>> behind = new TreeMap<>(Map.of(B, List.of(A, B)));
        SortedMap<String, List<String>> ahead = new TreeMap<>(Map.of(B, List.of(A, B, C, D)));

        assertThat(change(ALL, lines(A, B, C, D), behind, A, B, C))
                .isInstanceOfSatisfying(
                        ListChange.Refused.class,
                        refused -> assertThat(refused.because()).contains(B + " uses neither"));
        assertThat(change(ALL, lines(A, B, C, D), ahead, A, B, C))
                .isInstanceOf(ListChange.Taken.class);
    }

    private static ListChange change(MemberPlan plan, String text, String... now) {
        return change(plan, text, new TreeMap<>(), now);
    }

    private static ListChange change(
            MemberPlan plan, String text, SortedMap<String, List<String>> others, String... now) {
        return ListChange.of(
                plan.of(List.of(now)),
                MemberListText.ofFile(text, 8848, "cluster.conf"),
                plan,
                others);
    }

    private static Membership taken(MemberPlan plan, String text, String... now) {
        ListChange change = change(plan, text, now);
        assertThat(change).isInstanceOf(ListChange.Taken.class);
        return ((ListChange.Taken) change).next();
    }

    private static String refusal(MemberPlan plan, String text, String... now) {
        ListChange change = change(plan, text, now);
        assertThat(change).isInstanceOf(ListChange.Refused.class);
        return ((ListChange.Refused) change).because();
    }

    private static String lines(String... members) {
        return String.join("\n", members) + "\n";
    }
}
