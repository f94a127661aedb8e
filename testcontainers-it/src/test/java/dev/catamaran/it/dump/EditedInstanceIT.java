package dev.catamaran.it.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After an edit, Nacos 2.0 lists a persistent instance as ephemeral. A live export must not leave
 * it out. It depends on the readiness check, whose read of the upgrade metrics rebuilds the lists.
 */
@InSuite(Suite.RESCUE_AFTER_DIRECT_JUMP)
@Tag("full")
class EditedInstanceIT {

    @TempDir Path temporary;

    @Test
    void aLiveExportHasThePersistentInstanceThatNacosListsAsEphemeral() throws Exception {
        try (ServerCluster cluster = RealServers.nacos("2.0.4").standalone()) {
            cluster.start();
            cluster.awaitUp();
            cluster.awaitUpgraded();
            NacosApi api = cluster.node(0).api();
            // the server's own address stays healthy; a change of health would correct the list
            String address = cluster.node(0).address();
            String path = "DEFAULT_GROUP@@orders/instance/DEFAULT/" + address + "/";
            Map<String, String> instance = new HashMap<>();
            instance.put("serviceName", "orders");
            instance.put("ip", address.split(":", -1)[0]);
            instance.put("port", address.split(":", -1)[1]);
            instance.put("ephemeral", "false");
            GoldenLoad.send(api, "POST", "/v1/ns/instance", instance);
            awaitListed(api, path + "ephemeral", "false");

            instance.put("weight", "7.5");
            GoldenLoad.send(api, "PUT", "/v1/ns/instance", instance);
            awaitListed(api, path + "ephemeral", "true");

            Path export = temporary.resolve("live.jsonl");
            Path output = temporary.resolve("output");
            int exit =
                    StoppedHomeExportIT.export("--from-live", "http://" + address, export, output);
            assertThat(exit).as(Files.readString(output)).isZero();
            assertThat(ExportDump.read(export).fields())
                    .containsEntry("public##" + path + "weight", "7.5")
                    .containsEntry("public##" + path + "ephemeral", "false");
        }
    }

    /** The value must last, so that no task of an earlier write is still to run. */
    private static void awaitListed(NacosApi api, String path, String value) {
        LiveDump catalog = new LiveDump(api, List.of("DEFAULT_GROUP"));
        await().during(Duration.ofSeconds(6))
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(
                        () -> assertThat(catalog.read().fields()).containsEntry(path, value));
    }
}
