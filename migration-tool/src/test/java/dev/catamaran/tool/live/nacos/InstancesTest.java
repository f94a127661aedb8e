package dev.catamaran.tool.live.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstancesTest {
    @ParameterizedTest
    @CsvSource({
        "3.0.3,true,/v1/ns/instance",
        "3.0.3,false,/v3/client/ns/instance",
        "3.1.0,true,/v1/ns/instance",
        "3.1.1,true,/v1/ns/instance",
        "3.2.0,true,/v3/client/ns/instance"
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
}
