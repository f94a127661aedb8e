package com.example;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.api.naming.NamingMaintainService;
import com.alibaba.nacos.api.naming.NamingService;
import com.alibaba.nacos.api.naming.pojo.Instance;
import dev.catamaran.testcontainers.NacosContainer;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A deployment script takes an instance offline, and then the application restarts. On Nacos 1.4
 * the new instance gets traffic. On 2.5 it stays offline, so the script must be changed before the
 * upgrade.
 */
class RedeploymentTest {
    @ParameterizedTest
    @CsvSource({"v1.4.3, 1", "v2.5.2, 0"})
    void consumersSeeARedeployedInstanceOnlyOnNacos1(String tag, int expectedInstances)
            throws NacosException {
        try (NacosContainer nacos = new NacosContainer("nacos/nacos-server:" + tag)) {
            nacos.start();
            NamingService application =
                    NacosFactory.createNamingService(nacos.getClientProperties());
            NamingMaintainService script =
                    NacosFactory.createMaintainService(nacos.getClientProperties());
            try {
                application.registerInstance("orders", instance(true));
                awaitInstances(application, 1);

                script.updateInstance("orders", instance(false));
                awaitInstances(application, 0);

                application.deregisterInstance("orders", instance(true));
                application.registerInstance("orders", instance(true));
                awaitInstances(application, expectedInstances);
            } finally {
                application.shutDown();
                script.shutDown();
            }
        }
    }

    private static Instance instance(boolean enabled) {
        Instance instance = new Instance();
        instance.setIp("127.0.0.1");
        instance.setPort(8080);
        instance.setClusterName("DEFAULT");
        instance.setEnabled(enabled);
        return instance;
    }

    /** Nacos applies a change after it has answered, so the count must hold for a while. */
    private static void awaitInstances(NamingService consumer, int count) {
        await().during(Duration.ofSeconds(2))
                .untilAsserted(
                        () ->
                                assertEquals(
                                        count,
                                        consumer.selectInstances("orders", true, false).size()));
    }
}
