package dev.catamaran.history.instances;

import static dev.catamaran.history.instances.Lifetime.Holder.CONNECTION;
import static dev.catamaran.history.instances.Lifetime.Holder.HEARTBEATS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Lifetime.Holder;
import dev.catamaran.history.instances.Recording.Outage;
import dev.catamaran.history.instances.Recording.Span;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every expected time includes the 2 s that are allowed for scheduling. */
class DeadlinesTest {

    private static final Span CALL = new Span(99_900, 100_000);
    private static final Lifetime REGISTERED = Lifetime.registered("s", "a", HEARTBEATS, CALL);

    private static Lifetime died(Holder holder) {
        return Lifetime.registered("s", "a", holder, new Span(0, 0))
                .ended(Ending.CRASHED, new Span(99_000, 100_000));
    }

    private static Lifetime stopped(Holder holder) {
        return died(holder).ended(Ending.DEREGISTERED, CALL);
    }

    private static Deadlines with(Outage... outages) {
        RecordingBuilder run = new RecordingBuilder(true);
        run.addConsumer1x("1.x");
        return new Deadlines(
                run.build(0, List.of(), List.of(outages)), EnumSet.allOf(Allowance.class));
    }

    @Test
    void withoutOutagesTheTimeoutsApply() {
        assertThat(with().listed(REGISTERED)).isEqualTo(103_000);
        assertThat(with().gone(stopped(HEARTBEATS))).isEqualTo(103_000);
        assertThat(with().gone(died(HEARTBEATS))).isEqualTo(133_000);
        assertThat(with().gone(died(CONNECTION))).isEqualTo(108_000);
    }

    @Test
    void killsLongBeforeOrAfterChangeNothing() {
        Deadlines deadlines = with(Outage.killed("a", 60_000), Outage.killed("a", 133_001));

        assertThat(deadlines.listed(REGISTERED)).isEqualTo(103_000);
        assertThat(deadlines.gone(died(HEARTBEATS))).isEqualTo(133_000);
        assertThat(deadlines.gone(died(CONNECTION))).isEqualTo(108_000);
    }

    @Test
    void aKillBeforeTheExpiryRestartsTheTimeout() {
        assertThat(with(Outage.killed("a", 120_000)).gone(died(HEARTBEATS))).isEqualTo(153_000);
    }

    @Test
    void killsOfOneMemberAddUpAndThoseOfDifferentMembersDoNot() {
        Outage first = Outage.killed("a", 120_000);

        assertThat(with(first, Outage.killed("a", 140_000)).gone(died(HEARTBEATS)))
                .isEqualTo(173_000);
        assertThat(with(first, Outage.killed("b", 140_000)).gone(died(HEARTBEATS)))
                .isEqualTo(153_000);
    }

    @Test
    void killsWithoutEndMeetTheCeiling() {
        Outage[] kills = new Outage[50];
        Arrays.setAll(kills, i -> Outage.killed("a", 120_000 + 20_000L * i));

        assertThat(with(kills).gone(died(HEARTBEATS))).isEqualTo(350_000);
    }

    @Test
    void aSilentMemberFreezesAnExpiryForThreeMinutesAtMost() {
        assertThat(with(new Outage("a", new Span(110_000, 130_000))).gone(died(HEARTBEATS)))
                .isEqualTo(163_000);
        assertThat(with(new Outage("a", new Span(110_000, 1_010_000))).gone(died(HEARTBEATS)))
                .isEqualTo(323_000);
    }

    @Test
    void aChangeThatMayHaveDiedWithAMemberIsRepeatedOrExpires() {
        Deadlines deadlines = with(Outage.killed("a", 100_500));

        assertThat(deadlines.listed(REGISTERED)).isEqualTo(112_500);
        assertThat(deadlines.gone(stopped(HEARTBEATS))).isEqualTo(133_500);
    }

    @Test
    void aKillBeforeADeregistrationDoesNotExcuseIt() {
        assertThat(with(Outage.killed("a", 99_000)).gone(stopped(CONNECTION))).isEqualTo(103_000);
    }

    @Test
    void subscribersGetTheirPollIntervalAndTimeToRecoverFromAKill() {
        Deadlines killed = with(Outage.killed("a", 99_000));

        assertThat(with().atConsumer("1.x", 100_000)).isEqualTo(110_000);
        assertThat(with().atConsumer("2.x", 100_000)).isEqualTo(100_000);
        assertThat(killed.atConsumer("1.x", 100_000)).isEqualTo(121_000);
        assertThat(killed.atConsumer("2.x", 100_000)).isEqualTo(111_000);
    }
}
