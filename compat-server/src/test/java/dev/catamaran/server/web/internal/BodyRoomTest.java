package dev.catamaran.server.web.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class BodyRoomTest {

    private final BodyRoom room = new BodyRoom(100);

    @Test
    void oneAddressLeavesRoomForOthers() {
        BodyRoom.Place first = room.open("10.0.0.1");
        BodyRoom.Place second = room.open("10.0.0.1");
        first.take(45);
        second.take(30);

        assertThatThrownBy(() -> second.take(1))
                .isInstanceOf(BodyRoom.Full.class)
                .hasMessageContaining("10.0.0.1");
        room.open("10.0.0.2").take(25);
        assertThatThrownBy(() -> room.open("10.0.0.3").take(1)).isInstanceOf(BodyRoom.Full.class);
    }

    @Test
    void whatIsReadGivesItsRoomBackOnce() {
        BodyRoom.Place place = room.open("10.0.0.1");
        place.take(20);
        place.take(20);
        assertThat(room.taken()).isEqualTo(40);

        place.close();
        place.close();

        assertThat(room.taken()).isZero();
        room.open("10.0.0.1").take(75);
    }
}
