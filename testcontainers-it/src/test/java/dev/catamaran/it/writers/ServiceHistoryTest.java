package dev.catamaran.it.writers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.digest.Digest;
import dev.catamaran.registry.records.ServiceKey;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The judges of the suites can say no. */
class ServiceHistoryTest {

    private final ServiceHistory history = new ServiceHistory("", "s");

    @Test
    void whatIsLostBackTwiceOrNeverWrittenIsFoundAndWhatIsUnknownIsNot() {
        history.note("m", "kept", true, () -> true);
        history.note("m", "gone", true, () -> true);
        history.note("m", "gone", false, () -> true);
        history.note("m", "unknown", true, () -> false);

        assertThat(wrongIn("kept")).isEmpty();
        assertThat(wrongIn("kept", "unknown")).isEmpty();
        assertThat(wrongIn("unknown")).containsOnly("kept");
        assertThat(wrongIn("kept", "gone")).containsOnly("gone");
        assertThat(wrongIn("kept", "kept")).containsOnly("kept");
        assertThat(wrongIn("kept", "strange")).containsOnly("strange");
    }

    @Test
    void theDigestOfAListGoesByItsFieldsAndNotByItsOrder() {
        assertThat(digest("{'ip':'a'},{'ip':'b'}"))
                .isEqualTo(digest("{'ip':'b'},{'ip':'a'}"))
                .isNotEqualTo(digest("{'ip':'a'},{'ip':'c'}"))
                .isNotEqualTo(digest("{'ip':'a'},{'ip':'b','weight':2}"))
                .isNotEqualTo(digest("{'ip':'a'},{'ip':'b','metadata':{'k':'v'}}"));
    }

    private List<String> wrongIn(String... ips) {
        return history.judge("m", List.of(ips)).stream().map(one -> one.record().ip()).toList();
    }

    private static Digest digest(String hosts) {
        return Digests.ofListed(
                ServiceKey.of("", "", "s"),
                JsonMapper.shared().readTree("[" + hosts.replace('\'', '"') + "]"));
    }
}
