package dev.catamaran.history.instances;

import static dev.catamaran.history.instances.Recordings.at;
import static dev.catamaran.history.instances.Recordings.list;
import static dev.catamaran.history.instances.Recordings.ms;
import static dev.catamaran.history.instances.Recordings.registered;
import static dev.catamaran.history.instances.Recordings.running;
import static dev.catamaran.history.instances.Recordings.span;
import static dev.catamaran.history.instances.Recordings.stopped;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Lifetime.Holder;
import dev.catamaran.history.instances.Recording.Expiry;
import dev.catamaran.history.instances.Recording.Outage;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Violation.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EphemeralJudgeTest {

    private final RecordingBuilder recorder = new RecordingBuilder(false);
    private final List<Expiry> expiries = new ArrayList<>();

    @BeforeEach
    void twoInstancesAndAMember() {
        recorder.put(running(Role.CATAMARAN, 0));
        recorder.add(registered("a", Holder.HEARTBEATS, 0));
        recorder.add(registered("b", Holder.HEARTBEATS, 100));
    }

    private void member(double second, String... addresses) {
        recorder.add(list(Role.CATAMARAN, at(second), addresses));
    }

    private void consumer(double second, String... addresses) {
        recorder.add(list(Role.CONSUMER, at(second), addresses));
    }

    private EphemeralJudge judge() {
        return new EphemeralJudge(recorder.build(0, expiries, List.of()));
    }

    private List<Rule> broken() {
        return judge().violations().stream().map(Violation::rule).toList();
    }

    @Test
    void anInstanceThatWasShownMustStayEvenBeforeItsDeadline() {
        member(100.1, "a", "b");
        member(100.5, "a");
        member(100.7, "a");

        assertThat(broken()).containsExactly(Rule.MISSING);
    }

    @Test
    void aMemberThatStartsLaterMustHaveEverythingInItsFirstList() {
        member(200);

        assertThat(broken()).containsExactlyInAnyOrder(Rule.MISSING, Rule.MISSING, Rule.EMPTY);
    }

    @Test
    void unhealthyAndDuplicateHostsAreFound() {
        member(200, "a", "a", "b!");

        assertThat(broken()).containsExactlyInAnyOrder(Rule.DUPLICATE, Rule.UNHEALTHY);
    }

    @Test
    void aPollThatBeganBeforeTheDeadlineProvesNothing() {
        recorder.add(list(Role.CATAMARAN, span(100.9, 109), "a"));

        assertThat(broken()).isEmpty();
    }

    @Test
    void aRegistrationThatWasNotAcknowledgedPromisesNothing() {
        recorder.add(
                Lifetime.registered(
                        "orders", "b", Holder.HEARTBEATS, new Span(ms(100), Recording.NEVER)));
        member(150, "a", "b");
        member(200, "a");

        assertThat(broken()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"alone, 1", "nacos, 4", "nacos stops, 14"})
    void aRegistrationShowsInTime(String setting, double limit) {
        arrange(setting);
        member(100 + limit - 0.01, "a");
        assertThat(broken()).isEmpty();

        member(100 + limit, "a");
        assertThat(broken()).containsExactly(Rule.LATE_REGISTRATION);
    }

    @ParameterizedTest
    @CsvSource({
        "HEARTBEATS, DEREGISTERED, alone, 1",
        "HEARTBEATS, DEREGISTERED, nacos, 4",
        "HEARTBEATS, DEREGISTERED, nacos after a step, 19",
        "HEARTBEATS, DEREGISTERED, nacos stops, 40",
        "HEARTBEATS, CRASHED, alone, 31",
        "HEARTBEATS, CRASHED, nacos, 40",
        "HEARTBEATS, CRASHED, step, 61",
        "HEARTBEATS, CRASHED, nacos before a step, 100",
        "HEARTBEATS, CRASHED, nacos paused, 69",
        "HEARTBEATS, CRASHED, 2.x joins after a long step, 90",
        "HEARTBEATS, DEREGISTERED, 2.x loads its snapshot, 70",
        "HEARTBEATS, DEREGISTERED, 2.x loads its snapshot later, 19",
        "HEARTBEATS, CRASHED, endless steps, 151",
        "HEARTBEATS, CRASHED, nacos paused for ever, 250",
        "CONNECTION, CRASHED, alone, 6",
        "CONNECTION, CRASHED, nacos paused, 6",
        "CONNECTION, CRASHED, step, 36",
        "HEARTBEATS, CRASHED, nacos 5 s after a step, 100",
        "HEARTBEATS, CRASHED, nacos 5.1 s after a step, 40",
        "HEARTBEATS, CRASHED, 5 s after a step, 31",
        "CONNECTION, CRASHED, nacos 5 s after a step, 6",
        "CONNECTION, CRASHED, 2.x, 6",
        "CONNECTION, HOST_LOST, 2.x, 39",
        "CONNECTION, HOST_LOST, 2.x starts later, 31",
        "CONNECTION, HOST_LOST, nacos, 31",
        "CONNECTION, HOST_LOST, alone, 31"
    })
    void anInstanceThatEndedGoesInTime(Holder holder, Ending ending, String setting, double limit) {
        arrange(setting);
        recorder.add(registered("b", holder, 50).ended(ending, at(100)));
        member(100 + limit - 0.01, "a", "b");
        assertThat(broken()).isEmpty();

        member(100 + limit, "a", "b");
        assertThat(broken())
                .containsExactly(
                        ending == Ending.DEREGISTERED ? Rule.LATE_DEREGISTRATION : Rule.STALE);
    }

    private void arrange(String setting) {
        if (setting.startsWith("nacos")) {
            recorder.put(running(Role.NACOS_1, 0));
        }
        switch (setting) {
            case "nacos stops" -> recorder.put(stopped(Role.NACOS_1, 101));
            case "nacos after a step" -> recorder.addStep(span(60, 75));
            case "step", "nacos before a step" -> recorder.addStep(span(103, 120));
            case "5 s after a step", "nacos 5 s after a step" -> recorder.addStep(span(80, 95));
            case "nacos 5.1 s after a step" -> recorder.addStep(span(80, 94.9));
            case "2.x" -> recorder.put(running(Role.NACOS_2, 0));
            case "2.x starts later" -> recorder.put(running(Role.NACOS_2, 101));
            case "nacos paused" -> recorder.addPause(span(90, 160));
            case "nacos paused for ever" -> recorder.addPause(span(90, 9_000));
            case "endless steps" ->
                    IntStream.range(0, 50)
                            .forEach(i -> recorder.addStep(span(103 + 20 * i, 120 + 20 * i)));
            case "2.x joins after a long step" -> {
                recorder.put(running(Role.NACOS_2, 0));
                recorder.addStep(span(103, 150));
            }
            case "2.x loads its snapshot", "2.x loads its snapshot later" -> {
                recorder.put(running(Role.NACOS_2, 0));
                recorder.addStep(span(80, 110));
                recorder.addSnapshotLoad(ms(setting.endsWith("later") ? 102.1 : 102));
            }
            default -> {}
        }
    }

    @Test
    void aDeregistrationMustNotFlipBackEvenBeforeItsDeadline() {
        recorder.update("b", one -> one.ended(Ending.DEREGISTERED, at(200)));
        member(199, "a", "b");
        member(200.1, "a");
        member(200.5, "a", "b");

        assertThat(broken()).containsExactly(Rule.FLIPPED_BACK);
    }

    @Test
    void anInstanceStaysOffUntilItIsSwitchedOnAndIsDueAgainThen() {
        recorder.update("b", one -> one.switched(at(200), at(300)));
        member(200.5, "a", "b");
        member(250, "a");
        assertThat(broken()).isEmpty();

        member(260, "a", "b");
        member(302, "a");
        assertThat(broken()).containsExactly(Rule.SWITCHED_ON, Rule.MISSING);
    }

    @Test
    void anInstanceMustStayOffAtNacosServersToo() {
        recorder.update("b", one -> one.switched(at(200), Span.NONE));
        recorder.add(list(Role.NACOS_1, at(250), "b"));

        assertThat(broken()).containsExactly(Rule.SWITCHED_ON);
    }

    @Test
    void consumersMustAgreeTenSecondsIntoQuietAndNacosAtItsEnd() {
        arrange("nacos");
        recorder.addQuiet(span(200, 230));
        recorder.add(list(Role.CONSUMER, at(209), "a"));
        recorder.add(list(Role.NACOS_1, at(220), "a"));
        recorder.add(list(Role.NACOS_1, at(229), "a", "b"));
        assertThat(broken()).isEmpty();

        recorder.add(list(Role.CONSUMER, at(210), "a"));
        recorder.add(list(Role.NACOS_1, at(230), "a", "b!"));
        assertThat(broken()).containsExactly(Rule.DISAGREES, Rule.DISAGREES);
    }

    @Test
    void aConsumerMustHaveDroppedTheDeadAfterQuiet() {
        arrange("nacos");
        recorder.update("b", one -> one.ended(Ending.CRASHED, at(150)));
        recorder.addQuiet(span(200, 230));
        recorder.add(list(Role.CONSUMER, at(211), "a", "b!"));

        assertThat(broken()).containsExactly(Rule.DISAGREES);
    }

    @Test
    void nacosMayExpireOnlyTheDead() {
        recorder.update("b", one -> one.ended(Ending.CRASHED, at(150)));
        expiries.add(new Expiry("nacos", "b", ms(181)));
        assertThat(broken()).isEmpty();

        expiries.add(new Expiry("nacos", "a", ms(181)));
        assertThat(broken()).containsExactly(Rule.EXPIRED_BY_NACOS);
    }

    @Test
    void amongMembersAConsumerMayNotLoseAnInstanceEvenDuringAStep() {
        recorder.addStep(span(190, 210));
        consumer(199, "a", "b");
        consumer(200, "a");
        consumer(200.001, "a", "b");

        assertThat(broken()).containsExactly(Rule.MISSING);
    }

    @Test
    void besideNacosEachGapOfAConsumerIsCountedAndHasACeiling() {
        arrange("nacos");
        consumer(199, "a", "b");
        consumer(200, "a");
        consumer(265, "a", "b");
        consumer(300, "a");
        consumer(364, "a", "b!");
        assertThat(broken()).isEmpty();
        assertThat(judge().allowancesNeeded()).isEqualTo(Map.of(Allowance.SERVED_BY_NACOS, 1L));

        consumer(365, "a");
        assertThat(broken()).containsExactly(Rule.MISSING);
    }

    @Test
    void nacosExcusesNothingOnceConsumersHaveHadTimeToLeaveIt() {
        recorder.put(stopped(Role.NACOS_1, 200));
        consumer(220, "a");
        consumer(221, "a", "b");
        assertThat(broken()).isEmpty();

        consumer(222, "a");
        assertThat(broken()).containsExactly(Rule.MISSING);
    }

    @ParameterizedTest
    @CsvSource({"alone, 33", "nacos, 107"})
    void aConsumerDropsTheDeadInTime(String setting, double limit) {
        arrange(setting);
        recorder.update("b", one -> one.ended(Ending.CRASHED, at(200)));
        consumer(199, "a", "b");
        consumer(200 + limit - 0.01, "a", "b");
        assertThat(broken()).isEmpty();

        consumer(200 + limit + 0.01, "a");
        assertThat(broken()).containsExactly(Rule.STALE);
    }

    @Test
    void aConsumerMayLackWhatIsSwitchedOffAndGetsItBackInTime() {
        recorder.update("b", one -> one.switched(at(200), at(300)));
        consumer(199, "a", "b");
        consumer(200.5, "a");
        consumer(302.9, "a");
        assertThat(broken()).isEmpty();

        consumer(303.1, "a", "b");
        assertThat(broken()).containsExactly(Rule.MISSING);
    }

    @Test
    void anAllowanceIsCountedOncePerInstanceAndOnlyIfItWasNeeded() {
        arrange("nacos paused");
        recorder.update("a", one -> one.ended(Ending.CRASHED, at(110)));
        member(102, "a");
        member(104, "a", "b");
        member(149, "a", "b");
        assertThat(judge().allowancesNeeded()).isEqualTo(Map.of(Allowance.BESIDE_NACOS, 1L));

        member(160, "a", "b");
        member(161, "a", "b");
        assertThat(broken()).isEmpty();
        assertThat(judge().allowancesNeeded())
                .isEqualTo(Map.of(Allowance.BESIDE_NACOS, 1L, Allowance.CHECKS_PAUSED, 1L));
    }

    @Test
    void aMemberThatIsKilledMayForgetAWriteUntilTheClientRepeatsIt() {
        member(100.1, "a", "b");
        member(105, "a");
        List<Outage> kill = List.of(Outage.killed("member", ms(100.2)));
        assertThat(new EphemeralJudge(recorder.build(0, expiries, kill)).violations()).isEmpty();

        member(110.2, "a");
        assertThat(new EphemeralJudge(recorder.build(0, expiries, kill)).violations())
                .extracting(Violation::rule)
                .containsExactly(Rule.MISSING);
    }
}
