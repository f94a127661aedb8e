package dev.catamaran.server.scale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.scale.ScalePlan.Refused;
import dev.catamaran.server.scale.ScalePlan.Steps;
import dev.catamaran.server.scale.Scene.Group;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ScalePlanTest {

    private static final String A = "10.0.0.1:8848";
    private static final String B = "10.0.0.2:8848";
    private static final String C = "10.0.0.3:8848";
    private static final String D = "10.0.0.4:8848";
    private static final List<String> THREE = List.of(A, B, C);
    private static final List<String> FOUR = List.of(A, B, C, D);

    @Test
    void letsAMemberInThatRunsByTheNewList() {
        Steps steps = (Steps) ScalePlan.join(D, scene(THREE, seats(THREE, A, B, C), D, FOUR));

        assertThat(steps.writers()).containsExactly(A, B, C);
        assertThat(steps.handsOver()).isEmpty();
        assertThat(steps.told()).hasSize(3);
    }

    @Test
    void wantsTheNewMemberToKnowTheListFirst() {
        assertThat(rule(ScalePlan.join(D, scene(THREE, seats(THREE, A, B, C)))))
                .isEqualTo("list-first-on-the-new-one");
        Refused wrong =
                (Refused) ScalePlan.join(D, scene(THREE, seats(THREE, A, B, C), D, List.of(A, D)));
        assertThat(wrong.change()).contains(String.join(",", FOUR));
    }

    @Test
    void goesOnWhereAnOrderWasBroken() {
        Map<String, Seat> seats = seats(THREE, B, C);
        seats.putAll(seats(FOUR, A, D));

        Steps steps = (Steps) ScalePlan.join(D, scene(THREE, seats));

        assertThat(steps.writers()).containsExactly(B, C);
    }

    @Test
    void handsOverWhatALeavingMemberLeads() {
        Steps steps = (Steps) ScalePlan.leave(A, scene(THREE, seats(THREE, A, B, C)));

        assertThat(steps.handsOver()).containsExactly("g");
        assertThat(steps.heir()).contains(B);
        assertThat(steps.writers()).containsExactly(B, C);
        assertThat(steps.told().get(0)).startsWith(B + " takes over");
    }

    /** Members that were told who runs Catamaran take no other for one of ours. */
    @Test
    void takesAMemberOutAgainThatWasWrittenInAndNotTaken() {
        Map<String, Seat> seats = new HashMap<>();
        Optional<String> why = Optional.of("it would be a real server");
        for (String one : THREE) {
            seats.put(one, new Seat(one, THREE, FOUR, "cluster.conf", true, why, true, true));
        }
        Scene scene = scene(THREE, seats);

        assertThat(rule(ScalePlan.join(D, scene))).isEqualTo("lists-not-settled");
        assertThat(((Steps) ScalePlan.leave(D, scene)).writers()).isEqualTo(THREE);
    }

    @Test
    void asksNothingOfADeadMember() {
        Steps steps = (Steps) ScalePlan.leave(A, scene(THREE, seats(THREE, B, C)));

        assertThat(steps.handsOver()).isEmpty();
        assertThat(steps.writers()).containsExactly(B, C);
        assertThat(steps.told()).hasSize(2);
    }

    @Test
    void takesNoVoteWithoutWhichNothingCanBeWritten() {
        assertThat(rule(ScalePlan.leave(A, scene(THREE, seats(THREE, A, B)))))
                .isEqualTo("majority-at-risk");
        assertThat(rule(ScalePlan.leave(C, scene(THREE, seats(THREE, A)))))
                .isEqualTo("majority-at-risk");
        assertThat(rule(ScalePlan.leave(A, scene(List.of(A), seats(List.of(A), A)))))
                .isEqualTo("majority-at-risk");
        assertThat(ScalePlan.leave(C, scene(THREE, seats(THREE, A, B)))).isInstanceOf(Steps.class);

        List<String> two = List.of(A, B);
        assertThat(((Refused) ScalePlan.leave(B, scene(two, seats(two, A)))).change())
                .as("all that stay are there")
                .startsWith("start " + B + " first");
    }

    @Test
    void takesOutADeadMemberThatOnlyTheGroupsRemember() {
        Scene two = scene(List.of(A, B), seats(List.of(A, B), A, B));
        Scene remembered =
                new Scene(
                        two.listed(),
                        two.seats(),
                        Set.of(),
                        new TreeMap<>(Map.of("g", new Group(Optional.of(A), THREE, Set.of()))));

        Steps steps = (Steps) ScalePlan.leave(C, remembered);

        assertThat(steps.writers()).isEmpty();
        assertThat(steps.leftover()).containsExactly("g");
        assertThat(rule(ScalePlan.leave(D, remembered))).isEqualTo("no-such-member");
    }

    @Test
    void writesNoListOfARealServerAndNoneThatIsKeptElsewhere() {
        Scene ours = scene(THREE, seats(THREE, A, B));
        Scene real = new Scene(THREE, ours.seats(), Set.of(C), ours.groups());
        assertThat(rule(ScalePlan.leave(C, real))).isEqualTo("real-servers-listed");

        Map<String, Seat> seats = seats(THREE, A, C);
        seats.put(B, new Seat(B, THREE, THREE, "dns:nacos", false, Optional.empty(), true, true));
        Refused elsewhere = (Refused) ScalePlan.leave(C, scene(THREE, seats));
        assertThat(elsewhere.rule()).isEqualTo("list-elsewhere");
        assertThat(elsewhere.evidence()).contains("dns:nacos");
    }

    /** It won the election with what it had done elsewhere, and the others deleted theirs. */
    @Test
    void letsNobodyInWhoBringsRecordsOfItsOwn() {
        Map<String, Seat> seats = seats(THREE, A, B, C);
        seats.put(D, new Seat(D, FOUR, FOUR, "cluster.conf", true, Optional.empty(), true, false));
        assertThat(rule(ScalePlan.join(D, scene(THREE, seats)))).isEqualTo("home-not-empty");

        seats.putAll(seats(FOUR, D));
        assertThat(ScalePlan.join(D, scene(THREE, seats))).isInstanceOf(Steps.class);
    }

    @Test
    void waitsForTheLastChangeToEnd() {
        Map<String, Seat> seats = seats(THREE, A, B);
        seats.putAll(seats(List.of(A, C), C));
        Scene scene = scene(THREE, seats);

        assertThat(rule(ScalePlan.leave(A, scene))).isEqualTo("lists-not-settled");
        assertThat(scene.waitsFor()).containsExactly(C + " uses " + List.of(A, C));
        assertThat(scene(THREE, seats(THREE, A, B, C)).waitsFor()).isEmpty();
    }

    /** Whatever is there: those that go on are a majority, and whoever writes answers. */
    @Test
    void noPlanEverCostsAMajority() {
        int plans = 0;
        for (long seed = 0; seed < 20_000; seed++) {
            Random random = new Random(seed);
            List<String> listed = FOUR.subList(0, 1 + random.nextInt(4));
            Map<String, Seat> seats = new HashMap<>();
            for (String one : FOUR) {
                if (random.nextInt(4) > 0) {
                    List<String> by = random.nextInt(5) > 0 ? listed : some(random);
                    seats.putAll(seats(by, one));
                }
            }
            Scene scene = scene(listed, seats);
            String member = FOUR.get(random.nextInt(4));
            boolean comes = random.nextBoolean();
            ScalePlan plan = comes ? ScalePlan.join(member, scene) : ScalePlan.leave(member, scene);
            if (plan instanceof Steps steps) {
                plans++;
                List<String> next = new ArrayList<>(scene.others(member));
                if (comes) {
                    next.add(member);
                }
                long there = next.stream().filter(seats::containsKey).count();
                assertThat(there).as("seed " + seed).isGreaterThan(next.size() / 2);
                assertThat(seats.keySet()).as("seed " + seed).containsAll(steps.writers());
                assertThat(steps.writers()).as("seed " + seed).doesNotContain(member);
            }
        }
        assertThat(plans).isGreaterThan(1_000);
    }

    /** Its HTTP port answers, its raft port is blocked. */
    @Test
    void countsNoVoteOfAMemberThatHearsNoLeader() {
        Scene scene = cutOff(THREE, C);

        assertThat(ScalePlan.leave(B, scene))
                .isInstanceOfSatisfying(
                        Refused.class,
                        refused -> {
                            assertThat(refused.rule()).isEqualTo("majority-at-risk");
                            assertThat(refused.evidence()).contains(C);
                            assertThat(refused.change()).contains("raft port");
                        });
        assertThat(ScalePlan.leave(C, scene)).isInstanceOf(Steps.class);
    }

    @Test
    void handsNothingOverToAMemberThatHearsNoLeader() {
        assertThat(((Steps) ScalePlan.leave(A, cutOff(FOUR, B))).heir()).contains(C);
    }

    private static Scene cutOff(List<String> listed, String member) {
        return new Scene(
                listed,
                seats(listed, listed.toArray(String[]::new)),
                Set.of(),
                new TreeMap<>(Map.of("g", new Group(Optional.of(A), listed, Set.of(member)))));
    }

    private static List<String> some(Random random) {
        return FOUR.stream().filter(one -> random.nextBoolean()).toList();
    }

    private static String rule(ScalePlan plan) {
        return ((Refused) plan).rule();
    }

    private static Map<String, Seat> seats(List<String> by, String... members) {
        Map<String, Seat> seats = new HashMap<>();
        for (String member : members) {
            seats.put(
                    member,
                    new Seat(member, by, by, "cluster.conf", true, Optional.empty(), true, true));
        }
        return seats;
    }

    private static Scene scene(
            List<String> listed, Map<String, Seat> seats, String joiner, List<String> by) {
        seats.putAll(seats(by, joiner));
        return scene(listed, seats);
    }

    private static Scene scene(List<String> listed, Map<String, Seat> seats) {
        return new Scene(
                listed,
                seats,
                Set.of(),
                new TreeMap<>(Map.of("g", new Group(Optional.of(A), listed, Set.of()))));
    }
}
