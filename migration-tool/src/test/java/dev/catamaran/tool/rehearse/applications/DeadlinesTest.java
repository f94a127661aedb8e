package dev.catamaran.tool.rehearse.applications;

import static dev.catamaran.tool.rehearse.applications.Generation.V1;
import static dev.catamaran.tool.rehearse.applications.Generation.V2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.rehearse.applications.InstanceLife.End;
import dev.catamaran.tool.rehearse.applications.ListConsumer.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every expected time includes the 2 s that are allowed for scheduling. */
class DeadlinesTest {

    private static final End DIED = new End(false, 99_000, 100_000);
    private static final End STOPPED = new End(true, 99_900, 100_000);
    private static final InstanceLife REGISTERED =
            new InstanceLife("s", "127.0.0.1:1", V1, 99_900, 100_000, null);

    private static Deadlines with(Outage... outages) {
        return new Deadlines(List.of(outages));
    }

    @Test
    void withoutOutagesTheTimeoutsApply() {
        assertThat(with().listedByMs(REGISTERED)).isEqualTo(103_000);
        assertThat(with().removedByMs(V1, STOPPED)).isEqualTo(103_000);
        assertThat(with().removedByMs(V1, DIED)).isEqualTo(133_000);
        assertThat(with().removedByMs(V2, DIED)).isEqualTo(108_000);
    }

    @Test
    void killsLongBeforeOrAfterChangeNothing() {
        Deadlines deadlines = with(Outage.killed("a", 60_000), Outage.killed("a", 133_001));

        assertThat(deadlines.listedByMs(REGISTERED)).isEqualTo(103_000);
        assertThat(deadlines.removedByMs(V1, DIED)).isEqualTo(133_000);
        assertThat(deadlines.removedByMs(V2, DIED)).isEqualTo(108_000);
    }

    @Test
    void aKillBeforeTheExpiryRestartsTheTimeout() {
        assertThat(with(Outage.killed("a", 120_000)).removedByMs(V1, DIED)).isEqualTo(153_000);
    }

    @Test
    void killsOfOneMemberAddUpAndThoseOfDifferentMembersDoNot() {
        Outage first = Outage.killed("a", 120_000);

        assertThat(with(first, Outage.killed("a", 140_000)).removedByMs(V1, DIED))
                .isEqualTo(173_000);
        assertThat(with(first, Outage.killed("b", 140_000)).removedByMs(V1, DIED))
                .isEqualTo(153_000);
    }

    @Test
    void aSilentMemberFreezesAnExpiryForThreeMinutesAtMost() {
        assertThat(with(new Outage("a", 110_000, 20_000)).removedByMs(V1, DIED)).isEqualTo(163_000);
        assertThat(with(new Outage("a", 110_000, 900_000)).removedByMs(V1, DIED))
                .isEqualTo(323_000);
    }

    @Test
    void aChangeThatMayHaveDiedWithAMemberIsRepeatedOrExpires() {
        Deadlines deadlines = with(Outage.killed("a", 100_500));

        assertThat(deadlines.listedByMs(REGISTERED)).isEqualTo(112_500);
        assertThat(deadlines.removedByMs(V1, STOPPED)).isEqualTo(133_500);
    }

    @Test
    void aKillBeforeADeregistrationDoesNotExcuseIt() {
        assertThat(with(Outage.killed("a", 99_000)).removedByMs(V2, STOPPED)).isEqualTo(103_000);
    }

    @Test
    void subscribersGetTheirPollIntervalAndTimeToRecoverFromAKill() {
        ListConsumer poller = new ListConsumer("c", Kind.POLLER);
        ListConsumer v1 = new ListConsumer("c", Kind.SUBSCRIBER_1X);
        ListConsumer v2 = new ListConsumer("c", Kind.SUBSCRIBER_2X);
        Deadlines killed = with(Outage.killed("a", 99_000));

        assertThat(with().atConsumerMs(v1, 100_000)).isEqualTo(110_000);
        assertThat(with().atConsumerMs(v2, 100_000)).isEqualTo(100_000);
        assertThat(killed.atConsumerMs(v1, 100_000)).isEqualTo(121_000);
        assertThat(killed.atConsumerMs(v2, 100_000)).isEqualTo(111_000);
        assertThat(killed.atConsumerMs(poller, 100_000)).isEqualTo(100_000);
    }
}
