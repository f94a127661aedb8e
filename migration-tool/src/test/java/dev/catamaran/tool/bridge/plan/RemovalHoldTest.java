package dev.catamaran.tool.bridge.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RemovalHoldTest {

    private final RemovalHold hold = new RemovalHold();
    private long now;

    /** Counts once a second, and returns for how many of those seconds the hold was on. */
    private int secondsOnHold(long instances, int seconds) {
        int on = 0;
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            hold.counted(instances, now);
            on += hold.isOn(now) ? 1 : 0;
        }
        return on;
    }

    @Test
    void aStartAndAnOutageHoldFor45Seconds() {
        assertThat(secondsOnHold(100, 100)).isEqualTo(45);
        hold.failed();
        now += 600_000;
        assertThat(hold.isOn(now)).isTrue();
        assertThat(secondsOnHold(100, 100)).isEqualTo(45);
    }

    @Test
    void onlyASuddenLossOfManyInstancesHoldsFor180Seconds() {
        secondsOnHold(10_000, 100);
        assertThat(secondsOnHold(9_000, 100)).isZero();
        assertThat(secondsOnHold(7_999, 300)).isEqualTo(180);
        assertThat(secondsOnHold(100, 300)).isEqualTo(180);
        assertThat(secondsOnHold(80, 100)).isZero();
        assertThat(secondsOnHold(9, 300)).isEqualTo(180);
        assertThat(secondsOnHold(0, 100)).isZero();
    }

    @Test
    void aDropAcrossALongOutageIsSeen() {
        secondsOnHold(100, 100);
        hold.failed();
        now += 600_000;
        assertThat(secondsOnHold(0, 300)).isEqualTo(180);
    }

    @Test
    void theLongHoldEndsEarlyWhenTheInstancesAreBack() {
        secondsOnHold(100, 100);
        secondsOnHold(0, 5);
        assertThat(secondsOnHold(95, 300)).isEqualTo(45);
    }

    @Test
    void theBridgesOwnWithdrawalsAreNoLossEvenIfListingsLag() {
        secondsOnHold(100, 100);
        for (int i = 0; i < 100; i++) {
            hold.withdrawing();
        }
        assertThat(secondsOnHold(100, 2) + secondsOnHold(0, 200)).isZero();
    }
}
