package dev.catamaran.tool.live.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class MemberStatusTest {

    private static List<String> faults(String json) throws IOException {
        return AdminClient.bind(JsonMapper.shared().readTree(json), MemberStatus.class).faults();
    }

    @Test
    void namesTheStoreThatIsReadAndNotReady() throws IOException {
        assertThat(
                        faults(
                                """
                                {"ready":false,"reading":"legacy","knowledge":"NEVER_DECIDED",
                                 "stacks":{"legacy":{"ready":false,"detail":"position 0"},
                                           "jraft":{"ready":false,"detail":"no majority"}}}
                                """))
                .containsExactly(
                        "the member is not ready: its legacy store has no leader or has not caught"
                                + " up (position 0)");
        assertThat(faults("{\"reading\":\"jraft\",\"stacks\":{\"jraft\":{\"detail\":\"\"}}}"))
                .containsExactly(
                        "the member is not ready: its jraft store has no leader or has not caught"
                                + " up");
    }

    @Test
    void namesAPhaseThatNoMajorityHasConfirmed() throws IOException {
        assertThat(faults("{\"ready\":false,\"knowledge\":\"UNCONFIRMED\"}"))
                .containsExactly(
                        "the member is not ready: no majority of members has confirmed the phase");
    }

    @Test
    void namesEphemeralInstancesThatAreNotLoaded() throws IOException {
        assertThat(faults("{\"ready\":false,\"leases\":{\"count\":0,\"loaded\":false}}"))
                .containsExactly("the member is not ready: it is loading the ephemeral instances");
    }

    @Test
    void pointsToTheLogIfTheStatusHoldsNoReason() throws IOException {
        assertThat(faults("{\"ready\":false,\"leases\":{\"count\":0}}"))
                .containsExactly("the member is not ready: see its log");
    }

    @Test
    void aReadyMemberHasNoFault() throws IOException {
        assertThat(faults("{\"ready\":true,\"stacks\":{\"jraft\":{\"ready\":false}}}")).isEmpty();
    }
}
