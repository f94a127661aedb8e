package dev.catamaran.legacyraft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Histories of groups by seed. Run more with {@code -Dcatamaran.sim.seeds=20000}; replay one with
 * {@code -Dcatamaran.sim.from=SEED -Dcatamaran.sim.seeds=1}, or its trace, which a failing run
 * leaves in {@code target/sim}, with {@code -Dcatamaran.sim.trace=FILE}.
 */
@Tag("slow")
class SimulatedClusterTest {

    /** The full profile plays each range of seeds whole, other builds its first tenth. */
    private static final int DIVISOR = Boolean.getBoolean("catamaran.full") ? 1 : 10;

    private static final int DISTURBANCES = 40;
    private static final int AMONG_REAL = 350;
    private static final String GIVEN_UP = "gave up what its leader had lost";

    @Test
    void membersOfOursLoseNothingAcknowledgedAndConverge() throws IOException {
        // one alone takes few events for each disturbance
        playAll(
                750,
                seed ->
                        new Plan(
                                        seed,
                                        size(seed),
                                        0,
                                        size(seed) == 1 ? 3 * DISTURBANCES : DISTURBANCES,
                                        Plan.Core.BALLOTS)
                                .growing());
    }

    @Test
    void aMinorityOfRealMembersFollowsAndCostsNothing() throws IOException {
        playAll(
                250,
                seed ->
                        (seed % 4 == 0
                                        ? new Plan(seed, 5, 2, DISTURBANCES, Plan.Core.BALLOTS)
                                        : new Plan(seed, 3, 1, DISTURBANCES, Plan.Core.BALLOTS))
                                .growing());
    }

    @Test
    void bySharedRulesMembersOfOursLoseNothingAcknowledgedEither() throws IOException {
        playAll(
                650,
                seed ->
                        new Plan(seed, seed % 5 == 0 ? 5 : 3, 0, DISTURBANCES, Plan.Core.SHARED)
                                .growing());
    }

    @Test
    void amongRealMembersOursKeepWhatTheyHoldAndAllAgreeAtTheEnd() throws IOException {
        playAll(AMONG_REAL, seed -> amongReal(seed, Plan.Core.SHARED).growing());
    }

    /** The instances of a service are a key of their own, which goes with it. */
    @Test
    void servicesGoWithTheirInstances() throws IOException {
        playAll(200, seed -> new Plan(seed, 3, 0, DISTURBANCES, Plan.Core.SHARED).withLists());
    }

    @Test
    void amongRealMembersServicesGoWithTheirInstancesToo() throws IOException {
        playAll(200, seed -> amongReal(seed, Plan.Core.SHARED).withLists());
    }

    private static Plan amongReal(long seed, Plan.Core core) {
        return seed % 5 == 0
                ? new Plan(seed, 5, 3, DISTURBANCES, core)
                : new Plan(seed, 3, 1 + (int) (seed % 2), DISTURBANCES, core);
    }

    /** Seeds that broke a rule once. Each stays, with what it showed. */
    @Test
    void whatWasFoundOnceStaysMended() throws IOException {
        // a beat made the real follower fetch switches, and lose those that it had acknowledged
        play(amongReal(1_312, Plan.Core.SHARED).withLists());
        // a deposed real leader works off its queue, and its term runs away from ours
        play(new Plan(2_608, 3, 1, DISTURBANCES, Plan.Core.SHARED));
        // a member said that it had come as far as a change whose datum it had not taken
        play(new Plan(11_751, 3, 0, DISTURBANCES, Plan.Core.SHARED));
        play(new Plan(10_069, 3, 0, DISTURBANCES, Plan.Core.SHARED));
        // … or that its leader had deleted since
        play(new Plan(10_809, 3, 0, DISTURBANCES, Plan.Core.SHARED));
        // a commit was acknowledged without its datum because a beat that lists it came first
        play(new Plan(10_655, 5, 0, DISTURBANCES, Plan.Core.SHARED));
        // a change that its leader had undone before the newest beat came after that beat, to a
        // member that had neither seen the one nor the other
        play(new Plan(10_956, 3, 0, DISTURBANCES, Plan.Core.SHARED));
        play(new Plan(11_924, 3, 0, DISTURBANCES, Plan.Core.SHARED));
        play(new Plan(12_547, 3, 0, DISTURBANCES, Plan.Core.SHARED));
        // the last write took 5 s because a message was slow both ways, and was not tried again
        play(new Plan(10_446, 3, 1, DISTURBANCES, Plan.Core.BALLOTS));
        // keys that were held back and that the leader had made again went by its older answer
        play(new Plan(6_881, 3, 2, DISTURBANCES, Plan.Core.SHARED));
        // an empty member of ours in a high term refused a real leader that had forgotten its own
        play(new Plan(15_093, 3, 2, DISTURBANCES, Plan.Core.SHARED));
        // what two voters of ours had missed was taken for deleted
        play(new Plan(60_645, 5, 0, DISTURBANCES, Plan.Core.SHARED));
        // a delete that one voter told was undone by the copy of another
        play(new Plan(61_780, 5, 0, DISTURBANCES, Plan.Core.SHARED));
        // two real members were still electing: one had refused the other until its queue was empty
        play(new Plan(17_427, 3, 2, DISTURBANCES, Plan.Core.SHARED));
        // a real voter had fetched the newest switches, and held a service in their place
        play(amongReal(300_894, Plan.Core.SHARED).withLists());
        // a new leader that had read one voter only said that it had come as far as before
        play(new Plan(302_615, 5, 0, DISTURBANCES, Plan.Core.SHARED).growing());
        // a beat that was sent before a change came to a member that had started after it
        play(new Plan(312_025, 5, 0, DISTURBANCES, Plan.Core.SHARED).growing());
        // a leader whose change nobody had won over a later one: its real voter forgot the term
        play(amongReal(301_182, Plan.Core.SHARED).withLists());
        // a late fetch put a real voter's term back, and it acknowledged to the old leader again
        play(amongReal(1_558, Plan.Core.SHARED).growing());
    }

    /**
     * Clients register anew at a real leader whose disk was replaced, until what it has lost is
     * little of all there is. Where nothing is done about it, the runs that are played here show
     * the harm.
     */
    @Test
    void theRunsFindWhatGoesLostWhereDoubtDoesNotLast() {
        String harm = "";
        for (long seed = 1; seed <= AMONG_REAL && !harm.contains(GIVEN_UP); seed++) {
            try {
                Simulation.play(amongReal(seed, Plan.Core.FORGETFUL).growing());
            } catch (SimFailure failure) {
                harm = String.valueOf(failure.getCause());
            }
        }
        assertThat(harm).contains(GIVEN_UP);
    }

    @Test
    void aRunIsItsSeedAndItsTraceReplays() {
        Plan plan = new Plan(11, 3, 1, DISTURBANCES, Plan.Core.BALLOTS);
        List<String> trace = Simulation.traceOf(plan);

        assertThat(trace).hasSizeGreaterThan(1_000);
        assertThat(Simulation.replay(trace)).startsWith("the same: end Result[");

        List<String> other = Simulation.traceOf(new Plan(12, 3, 1, DISTURBANCES, plan.core()));
        assertThat(other).isNotEqualTo(trace);
    }

    @Test
    void aTraceFileReplays() throws IOException {
        String file = System.getProperty("catamaran.sim.trace", "");
        List<String> trace =
                file.isEmpty()
                        ? Simulation.traceOf(new Plan(5, 1, 0, 5, Plan.Core.BALLOTS))
                        : Files.readAllLines(Path.of(file));
        assertThat(Simulation.replay(trace)).startsWith("the same: ");
    }

    private static int size(long seed) {
        return seed % 5 == 0 ? 5 : seed % 7 == 0 ? 1 : 3;
    }

    private interface Planning {
        Plan plan(long seed);
    }

    private static void playAll(int range, Planning planning) throws IOException {
        long from = Long.getLong("catamaran.sim.from", 1);
        long seeds = Long.getLong("catamaran.sim.seeds", range / DIVISOR);
        long acknowledgements = 0;
        long events = 0;
        long looks = 0;
        for (long seed = from; seed < from + seeds; seed++) {
            Simulation.Result result = play(planning.plan(seed));
            assertThat(result.events()).as("events of seed %s", seed).isGreaterThan(200);
            acknowledgements += result.acknowledgements();
            events += result.events();
            looks += result.looks();
        }
        assertThat(events).isGreaterThan(200 * seeds);
        assertThat(acknowledgements).as("acknowledged in %s runs", seeds).isGreaterThan(seeds);
        assertThat(looks).as("looks at leaders in %s runs", seeds).isGreaterThan(10 * seeds);
    }

    private static Simulation.Result play(Plan plan) throws IOException {
        try {
            return Simulation.play(plan);
        } catch (SimFailure failure) {
            Path file =
                    Files.createDirectories(Path.of("target/sim"))
                            .resolve("seed-" + plan.seed() + "-real-" + plan.real() + ".txt");
            Files.write(file, failure.trace());
            throw new AssertionError(
                    "seed "
                            + plan.seed()
                            + ", replay with -Dcatamaran.sim.trace="
                            + file.toAbsolutePath(),
                    failure);
        }
    }
}
