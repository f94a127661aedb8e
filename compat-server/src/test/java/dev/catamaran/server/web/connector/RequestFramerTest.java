package dev.catamaran.server.web.connector;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.web.connector.RequestFramer.State;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestFramerTest {

    private static final String CHUNKED =
            "PUT / HTTP/1.1|Transfer-Encoding: Chunked||4;a=b||||A|0123456789|0|Trailer: 1||";

    private static byte[] bytes(String lines) {
        return lines.replace("|", "\r\n").getBytes(ISO_8859_1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET / HTTP/1.1|Host: a||",
                "GET / HTTP/1.0\n\n",
                "POST / HTTP/1.1|content-LENGTH:  6 ||a||b",
                "POST / HTTP/1.1|Content-Length: 0||",
                CHUNKED
            })
    void aRequestEndsAtItsLastByteHoweverItArrives(String request) {
        int length = bytes(request).length;
        byte[] withNext = bytes(request + "GET / HTTP/1.1||");
        RequestFramer byteByByte = new RequestFramer();
        RequestFramer atOnce = new RequestFramer();

        for (int count = 0; count < length; count++) {
            assertThat(byteByByte.advance(withNext, count)).isEqualTo(State.INCOMPLETE);
        }

        assertThat(byteByByte.advance(withNext, length)).isEqualTo(State.COMPLETE);
        assertThat(atOnce.advance(withNext, withNext.length)).isEqualTo(State.COMPLETE);
        assertThat(atOnce.length()).isEqualTo(length);
    }

    @ParameterizedTest
    @CsvSource({
        "GET /|, UNFRAMED",
        "POST / HTTP/1.1|Content-Length: x||, UNFRAMED",
        "POST / HTTP/1.1|Content-Length: -1||, UNFRAMED",
        "POST / HTTP/1.1|Content-Length: 16777216||, INCOMPLETE",
        "POST / HTTP/1.1|Content-Length: 16777217||, UNFRAMED",
        "PUT /nacos/v1/ns/distro/datum HTTP/1.1|Content-Length: 33554432||, INCOMPLETE",
        "POST /catamaran/v1/internal/leases HTTP/1.1|Content-Length: 33554432||, INCOMPLETE",
        "PUT /nacos/v1/ns/distro/datum HTTP/1.1|Content-Length: 33554433||, TOO_LARGE",
        "POST / HTTP/1.1|Transfer-Encoding: chunked||x|, UNFRAMED",
        "POST / HTTP/1.1|Transfer-Encoding: chunked||7fffffffff|, TOO_LARGE",
        "POST / HTTP/1.1|Transfer-Encoding: chunked||1|a|2000000|, TOO_LARGE"
    })
    void waitsOnlyForWhatCanBeTaken(String request, State expected) {
        byte[] bytes = bytes(request);

        assertThat(new RequestFramer().advance(bytes, bytes.length)).isEqualTo(expected);
    }

    @Test
    void aDamagedRequestNeverEndsBeyondItsBytes() {
        Random random = new Random(1);
        byte[] alphabet = bytes("|;:-0f7 ");
        for (int i = 0; i < 2_000; i++) {
            byte[] bytes = bytes(CHUNKED);
            for (int changes = 0; changes < 3; changes++) {
                bytes[random.nextInt(bytes.length)] = alphabet[random.nextInt(alphabet.length)];
            }
            RequestFramer framer = new RequestFramer();

            if (framer.advance(bytes, bytes.length) == State.COMPLETE) {
                assertThat(framer.length()).isBetween(1, bytes.length);
            }
        }
    }
}
