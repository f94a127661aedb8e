package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.alibaba.nacos.api.exception.NacosException;
import dev.catamaran.testcontainers.NacosCluster;
import dev.catamaran.testcontainers.NacosContainer;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

@Testcontainers
class ClusterTest {
    @Container
    static final NacosCluster CLUSTER =
            new NacosCluster("nacos/nacos-server:" + System.getProperty("cluster-tag", "v2.5.2"))
                    .withAuthentication("test-password");

    @Test
    void serversReturnAtTheirAddresses() throws NacosException {
        Application.registerListenAndPublish(CLUSTER.getClientProperties());
        Properties first = CLUSTER.getServers().get(0).getClientProperties();

        CLUSTER.killServer(0);
        CLUSTER.stopServer(1);
        assertEquals(1, CLUSTER.getServers().stream().filter(NacosContainer::isRunning).count());

        CLUSTER.restartServer(0);
        CLUSTER.restartServer(1);
        Application.registerListenAndPublish(first);
    }
}
