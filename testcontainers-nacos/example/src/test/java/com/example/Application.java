package com.example;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.AbstractListener;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.api.naming.NamingService;
import com.alibaba.nacos.api.naming.listener.NamingEvent;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** The calls that every application makes. */
final class Application {
    private Application() {}

    static void registerListenAndPublish(Properties properties) throws NacosException {
        String name = UUID.randomUUID().toString();
        List<String> heard = new CopyOnWriteArrayList<>();
        NamingService naming = NacosFactory.createNamingService(properties);
        ConfigService configs = NacosFactory.createConfigService(properties);
        try {
            naming.subscribe(
                    name,
                    event ->
                            ((NamingEvent) event)
                                    .getInstances()
                                    .forEach(one -> heard.add(one.getIp())));
            configs.addListener(
                    name,
                    "DEFAULT_GROUP",
                    new AbstractListener() {
                        @Override
                        public void receiveConfigInfo(String content) {
                            heard.add(content);
                        }
                    });
            naming.registerInstance(name, "127.0.0.1", 8080);
            assertTrue(configs.publishConfig(name, "DEFAULT_GROUP", "value"));
            await().atMost(Duration.ofSeconds(45))
                    .until(() -> heard, all -> all.contains("127.0.0.1") && all.contains("value"));
        } finally {
            naming.shutDown();
            configs.shutDown();
        }
    }
}
