package dev.catamaran.tool.live.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstancesTest {
    @ParameterizedTest
    @CsvSource({
        "3.0.3,true,/v1/ns/instance",
        "3.0.3,false,/v3/client/ns/instance",
        "3.1.0,true,/v3/client/ns/instance"
    })
    void anEphemeralInstanceTakesARouteThatReachesItsResponsibleServer(
            String version, boolean ephemeral, String path) {
        Instances calls =
                new Instances(
                        call -> {
                            throw new IOException("not sent");
                        },
                        new ServerKind(Generation.V3X, version));
        InstanceRecord instance =
                Instances.plain(
                        ServiceKey.of("public", "G", "s"), "127.0.0.2", 9, ephemeral, Map.of());

        assertThat(calls.registration(instance).toString()).contains(path);
        assertThat(calls.removal(instance).toString()).contains(path);
    }

    @ParameterizedTest
    @CsvSource({"V1X,1.4.8,PUT /v1/ns/service", "V2X,2.5.1,''", "V3X,3.0.3,''"})
    void onlyNacos1IsAskedToStoreAService(Generation generation, String version, String request)
            throws IOException {
        List<String> sent = new ArrayList<>();
        Transport transport =
                call -> {
                    sent.add(call.toString());
                    return new ServerReply(call, 200, "ok", Map.of());
                };

        new Instances(transport, new ServerKind(generation, version))
                .storeService(ServiceKey.of("public", "G", "s"));

        assertThat(String.join(",", sent)).isEqualTo(request);
    }
}
