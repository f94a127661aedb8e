package dev.catamaran.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.member.MemberClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Forms as captured between real 1.4.2 servers. */
class LegacyNewsTest {

    private static final String REAL = "127.0.0.2:8848";
    private static final ServiceKey SERVICE = ServiceKey.of("", "", "svc-01");
    private static final byte[] CAPTURED =
            ("{\"clientIP\":\"127.0.0.2:8848\",\"statuses\":\"{\\\"namespaceId\\\":\\\"public\\\","
                            + "\\\"serviceName2Checksum\\\":{\\\"DEFAULT_GROUP@@svc-01\\\":"
                            + "\\\"3f5c03d84c03149b1572f407b9ac5af6\\\"}}\"}")
                    .getBytes(StandardCharsets.UTF_8);

    private final Recorded client = new Recorded();
    private final HealthOverlay overlay = new HealthOverlay();
    private RegistryTable table =
            RegistryTable.EMPTY.with(instance("10.1.1.1", 9000)).with(instance("10.1.1.2", 9001));
    private Stack primary = Stack.LEGACY;
    private List<String> members = List.of("127.0.0.1:8848");

    private final LegacyNews news =
            new LegacyNews(
                    client,
                    this::duty,
                    () -> Set.of(REAL),
                    wanted ->
                            table.entries().values().stream()
                                    .filter(entry -> wanted.test(entry.key()))
                                    .toList(),
                    overlay);

    private Optional<CheckDuty> duty() {
        return Optional.of(
                new CheckDuty(primary, table, members.get(0), members, SwitchRecord.DEFAULTS));
    }

    @Test
    void asksForWhatChangedOnceAndConcludesNothingFromWhatIsMissing() {
        client.answer = "{\"ips\":[\"10.1.1.2:9001_false\",\"10.9.9.9:1_false\"]}";

        assertThat(news.hear(CAPTURED)).isTrue();
        assertThat(news.hear(CAPTURED)).isTrue();

        assertThat(client.sent)
                .containsExactly(
                        "GET 127.0.0.2:8848 /nacos/v1/ns/instance/statuses?key="
                                + "public%23%23DEFAULT_GROUP%40%40svc-01 ");
        assertThat(overlay.all()).isEqualTo(Map.of(instance("10.1.1.2", 9001).key(), false));
    }

    @Test
    void tellsWhatItChecksWhenItChanges() {
        news.tell();
        news.tell();
        assertThat(client.sent)
                .singleElement()
                .asString()
                .startsWith("POST 127.0.0.2:8848 /nacos/v1/ns/service/status {\"clientIP\":")
                .contains("serviceName2Checksum", "DEFAULT_GROUP@@svc-01");

        table = table.with(instance("10.1.1.1", 9000).withHealthy(false));
        news.tell();
        assertThat(client.sent).hasSize(2);
        assertThat(LegacyNews.statuses(table.entry(SERVICE)))
                .isEqualTo("{\"ips\":[\"10.1.1.1:9000_false\",\"10.1.1.2:9001_true\"]}");
    }

    @Test
    void staysSilentFromJRaftOnAndBelievesNoStranger() {
        byte[] stranger =
                new String(CAPTURED, StandardCharsets.UTF_8)
                        .replace("127.0.0.2", "127.0.0.9")
                        .getBytes(StandardCharsets.UTF_8);
        assertThat(news.hear(stranger)).isFalse();
        assertThat(news.hear(new byte[] {'x'})).isFalse();
        primary = Stack.JRAFT;
        news.tell();
        assertThat(news.hear(CAPTURED)).isFalse();
        assertThat(client.sent).isEmpty();
    }

    private static InstanceRecord instance(String ip, int port) {
        return InstanceRecord.persistent(new InstanceKey(SERVICE, ip, port, ""), 1, true, Map.of());
    }

    /** Keeps what is sent, and always gives one answer. */
    private static final class Recorded implements MemberClient {
        private final List<String> sent = new ArrayList<>();
        private String answer = "ok";

        @Override
        public CompletableFuture<MemberResponse> send(
                String method,
                String address,
                String pathAndQuery,
                String contentType,
                byte[] body,
                Duration timeout) {
            String text = new String(body, StandardCharsets.UTF_8);
            sent.add(method + " " + address + " " + pathAndQuery + " " + text);
            return CompletableFuture.completedFuture(
                    new MemberResponse(200, answer.getBytes(StandardCharsets.UTF_8)));
        }
    }
}
