package com.example;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alibaba.nacos.api.exception.NacosException;
import dev.catamaran.testcontainers.NacosContainer;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.MountableFile;

/**
 * Runs the SDK against each release of {@code -Dtags}. With {@code -Dadapter=JAR}, 3.2 gets the
 * legacy adapter.
 */
class ReleasesTest {
    static String[] tags() {
        return System.getProperty("tags", "v1.4.3,v2.2.3,v2.5.2").split(",");
    }

    @ParameterizedTest
    @MethodSource("tags")
    void servesWithAndWithoutAuthentication(String tag) throws NacosException {
        try (NacosContainer open = server(tag);
                NacosContainer secured = server(tag).withAuthentication("test-password")) {
            Startables.deepStart(open, secured).join();
            Application.registerListenAndPublish(open.getClientProperties());
            Application.registerListenAndPublish(secured.getClientProperties());

            Properties anonymous = new Properties();
            anonymous.setProperty("serverAddr", secured.getServerAddress());
            assertThrows(
                    NacosException.class, () -> Application.registerListenAndPublish(anonymous));
        }
    }

    @Test
    void aFailedStartQuotesTheServer() {
        try (NacosContainer nacos =
                server("v2.5.2")
                        .withAuthentication("test-password")
                        .withEnv("NACOS_AUTH_TOKEN", "c2hvcnQ=")) {
            String message =
                    assertThrows(ContainerLaunchException.class, nacos::start).getMessage();
            assertTrue(message.contains("secret key"), message);
        }
    }

    private static NacosContainer server(String tag) {
        NacosContainer nacos = new NacosContainer("nacos/nacos-server:" + tag);
        String adapter = System.getProperty("adapter");
        return adapter != null && tag.startsWith("v3.2")
                ? nacos.withPlugin(MountableFile.forHostPath(adapter))
                : nacos;
    }
}
