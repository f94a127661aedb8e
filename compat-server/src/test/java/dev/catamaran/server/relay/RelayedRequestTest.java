package dev.catamaran.server.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.hc.core5.http.message.BasicHeader;
import org.junit.jupiter.api.Test;

class RelayedRequestTest {

    @Test
    void findsTheKeyOfAWriteAmongManyAndLongFields() {
        String form =
                "content="
                        + "%E5".repeat(5_000)
                        + "&a".repeat(5_000)
                        + "&group=other&&data%49d=%E8%AE%A2+1";
        RelayedRequest write =
                new RelayedRequest(
                        "POST",
                        "/v1/cs/configs",
                        "group=G&tag=t",
                        List.of(
                                new BasicHeader(
                                        "Content-Type", "application/x-www-form-urlencoded")),
                        form.getBytes(UTF_8));

        assertThat(write.changes(7))
                .isNotEmpty()
                .isEqualTo(ChangeNotice.ofWrite("订 1", "G", "", "t", false, 7));
    }
}
