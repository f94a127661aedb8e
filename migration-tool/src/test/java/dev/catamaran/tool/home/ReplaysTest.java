package dev.catamaran.tool.home;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.google.protobuf.ByteString;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v2.GroupPayloads;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Logs from which the tool must read the same services as a member does. */
class ReplaysTest {

    private static final ServiceKey KEY = ServiceKey.of("", "", "orders");
    private static final ServiceRecord PERSISTENT = ServiceRecord.of(KEY, 0.5f, Map.of("a", "b"));

    private final Replays replays = new Replays(Map.of());

    @Test
    void aChangeKeepsTheKindOfAKnownService() {
        apply(GroupPayloads.CHANGE, ServiceRecord.ofDefaults(KEY));
        apply(GroupPayloads.CHANGE, PERSISTENT.withEphemeral(true));

        assertThat(replays.table().entry(KEY)).contains(ServiceEntry.of(PERSISTENT));
    }

    @Test
    void aServiceSurvivesALogThatEndsHalfwayThroughAChangeOfKind() {
        apply(GroupPayloads.CHANGE, PERSISTENT.withEphemeral(true));
        apply(GroupPayloads.DELETE, PERSISTENT);

        assertThat(replays.table().entry(KEY)).contains(ServiceEntry.of(PERSISTENT));
    }

    private void apply(String operation, ServiceRecord service) {
        byte[] data = GroupPayloads.encodeService(service, List.of());
        replays.of(GroupPayloads.SERVICE_METADATA)
                .orElseThrow()
                .apply(
                        WriteRequest.newBuilder()
                                .setOperation(operation)
                                .setData(ByteString.copyFrom(data))
                                .build());
    }
}
