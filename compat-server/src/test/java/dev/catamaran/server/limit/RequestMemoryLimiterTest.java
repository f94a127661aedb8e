package dev.catamaran.server.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RequestMemoryLimiterTest {

    private final RequestMemoryLimiter memory = new RequestMemoryLimiter(100);

    @Test
    void oneAddressLeavesRoomForOthers() {
        RequestMemoryLimiter.Place first = memory.open("10.0.0.1");
        RequestMemoryLimiter.Place second = memory.open("10.0.0.1");
        first.take(45);
        second.take(30);

        assertThatThrownBy(() -> second.take(1))
                .isInstanceOf(RequestMemoryLimiter.Full.class)
                .hasMessageContaining("10.0.0.1");
        memory.open("10.0.0.2").take(25);
        assertThatThrownBy(() -> memory.open("10.0.0.3").take(1))
                .isInstanceOf(RequestMemoryLimiter.Full.class);
    }

    @Test
    void whatIsReadGivesItsRoomBackOnce() {
        RequestMemoryLimiter.Place place = memory.open("10.0.0.1");
        place.take(20);
        place.take(20);
        assertThat(memory.taken()).isEqualTo(40);

        place.close();
        place.close();

        assertThat(memory.taken()).isZero();
        memory.open("10.0.0.1").take(75);
    }
}
