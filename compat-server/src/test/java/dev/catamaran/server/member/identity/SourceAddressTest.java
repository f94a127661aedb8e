package dev.catamaran.server.member.identity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SourceAddressTest {

    @Test
    void aMemberSpeaksForItselfAlone() {
        assertThat(SourceAddress.mayBe("10.0.0.1:8848", "10.0.0.1")).isTrue();
        assertThat(SourceAddress.mayBe("10.0.0.1:8848", "10.0.0.2")).isFalse();
        assertThat(SourceAddress.mayBe("10.0.0.1:8848", "127.0.0.1")).isFalse();
        assertThat(SourceAddress.mayBe("127.0.0.1:8848", "10.0.0.1")).isFalse();
    }

    /** Members on one machine call from whichever loopback address the kernel chooses. */
    @Test
    void loopbackAddressesAreOneMachine() {
        assertThat(SourceAddress.mayBe("127.0.0.2:8848", "127.0.0.1")).isTrue();
        assertThat(SourceAddress.mayBe("localhost:8848", "127.0.0.3")).isTrue();
    }
}
