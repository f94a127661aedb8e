package dev.catamaran.server.stack.legacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.legacy.ServiceNames.Listed;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServiceNamesTest {

    private static final String PAGE =
            "/nacos/v1/ns/catalog/services?withInstances=false&hasIpCount=false&pageSize=500"
                    + "&namespaceId=public&pageNo=";

    private final Map<String, String> answers = new HashMap<>();

    @Test
    void ofRealServersTheCatalogTellsTheGroups() {
        answers.put(RaftTransport.NAMES, "{\"services\":{\"public\":[\"late\",\"\u8ba2\u5355\"]}}");
        answers.put(PAGE + 1, page(3, service("A", "late"), service("B", "late")));
        answers.put(PAGE + 2, page(3, service("DEFAULT_GROUP", "\u8ba2\u5355")));

        Listed listed = read().orElseThrow();

        assertThat(listed.services())
                .containsExactly(
                        ServiceKey.of("public", "A", "late"), ServiceKey.of("public", "B", "late"));
        assertThat(listed.unheld()).containsExactly("public##DEFAULT_GROUP@@\u8ba2\u5355");
    }

    @Test
    void oursNameTheGroupsThemselves() {
        answers.put(RaftTransport.NAMES, "{\"services\":{\"public\":[\"G@@a\"],\"dev\":[]}}");

        assertThat(read().orElseThrow().services())
                .containsExactly(ServiceKey.of("public", "G", "a"));
    }

    @Test
    void whoDoesNotTellAllHasToldNothing() {
        assertThat(read()).isEmpty();
        answers.put(RaftTransport.NAMES, "{}");
        assertThat(read()).isEmpty();
        answers.put(RaftTransport.NAMES, "{\"services\":{\"public\":[\"a\"]}}");
        assertThat(read()).isEmpty();
        answers.put(PAGE + 1, page(2, service("G", "a")));
        answers.put(PAGE + 2, page(2));
        assertThat(read()).isEmpty();
    }

    private Optional<Listed> read() {
        return ServiceNames.of(
                path -> Optional.ofNullable(answers.get(path)).map(text -> text.getBytes(UTF_8)));
    }

    private static String page(int count, String... services) {
        return "{\"count\":%d,\"serviceList\":[%s]}".formatted(count, String.join(",", services));
    }

    private static String service(String group, String name) {
        return "{\"name\":\"%s\",\"groupName\":\"%s\"}".formatted(name, group);
    }
}
