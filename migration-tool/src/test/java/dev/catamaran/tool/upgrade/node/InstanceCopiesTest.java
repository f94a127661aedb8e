package dev.catamaran.tool.upgrade.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerReply;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InstanceCopiesTest {
    private final List<InstanceRecord> live =
            new ArrayList<>(
                    IntStream.range(100, 200)
                            .mapToObj(i -> instance("shop", i, Map.of()))
                            .toList());

    /** The trial's registrations, by namespace. */
    private final Map<String, Map<String, String>> registered = new HashMap<>();

    private Predicate<Map<String, String>> refuses = parameters -> false;
    private UnaryOperator<String> listedMetadata = UnaryOperator.identity();

    private static InstanceRecord instance(String service, int host, Map<String, String> metadata) {
        return Instances.plain(
                new ServiceKey("public", "G", service), "127.0.0." + host, 80, false, metadata);
    }

    private ServerReply answer(ServerCall call) throws IOException {
        Map<String, String> parameters = new HashMap<>();
        try {
            for (String pair :
                    call.uri(new ServerAddress("http://127.0.0.1:1", ""))
                            .getRawQuery()
                            .split("&", -1)) {
                String[] parts = pair.split("=", 2);
                parameters.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
            }
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
        if (call.toString().startsWith("POST")) {
            registered.put(parameters.get("namespaceId"), parameters);
            return new ServerReply(
                    call, refuses.test(parameters) ? 400 : 200, "a reason", Map.of());
        }
        Map<String, String> one = registered.get(parameters.get("namespaceId"));
        String list =
                "{\"hosts\":[{\"ip\":\"%s\",\"port\":%s,\"weight\":1.0,\"metadata\":%s}]}"
                        .formatted(
                                one.get("ip"),
                                one.get("port"),
                                listedMetadata.apply(one.get("metadata")));
        return new ServerReply(call, 200, list, Map.of());
    }

    private String compare() throws IOException, InterruptedException {
        return new InstanceCopies(live, new VirtualTime()).compare(new Instances(this::answer));
    }

    @Test
    void oneEphemeralCopyOfEachKindIsRegisteredOutsideTheRealNamespaces() throws Exception {
        live.add(instance("sh:op", 201, Map.of()));
        live.add(instance("shop", 202, Map.of("zone", "a")));

        assertThat(compare()).contains("3 of 3 kinds");
        assertThat(registered.keySet()).allMatch(name -> name.startsWith("catamaran-trial-"));
        assertThat(registered.values()).allMatch(one -> one.get("ephemeral").equals("true"));
    }

    @Test
    void aRareInstanceThatTheTrialRefusesIsNamed() {
        live.add(instance("sh:op", 201, Map.of()));
        refuses = parameters -> parameters.get("serviceName").contains(":");

        assertThatThrownBy(this::compare)
                .hasMessageContainingAll(
                        "sh:op/127.0.0.201", "400 (a reason)", "--accept answers-differ");
    }

    @Test
    void changedMetadataIsNamedWithoutItsValues() {
        live.add(instance("shop", 202, Map.of("token", "SECRET")));
        listedMetadata = any -> "{}";

        assertThatThrownBy(this::compare)
                .hasMessageContainingAll("127.0.0.202", "metadata changes")
                .hasMessageNotContaining("SECRET");
    }

    @Test
    void aTrialThatTakesNoInstanceProvesNothing() throws Exception {
        refuses = parameters -> true;

        assertThat(compare()).startsWith("Not compared: the instances");
    }
}
