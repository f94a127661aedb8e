package dev.catamaran.tool.jraftdisk;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import java.nio.file.Path;

/** Gives a home the raft log of a cluster of three on embedded storage. */
public final class ConfigGroupFixture {

    private ConfigGroupFixture() {}

    /** Writes a log with one publish of a config in the group {@code G}, as Nacos 1.4 does. */
    public static Path withPublish(Path home, String dataId, String content) {
        WriteRequest write =
                WriteRequest.newBuilder()
                        .setGroup("nacos_config")
                        .setType("java.util.ArrayList")
                        .putExtendInfo(
                                "com.alibaba.nacos.config.server.model.event.ConfigDumpEvent",
                                "{\"namespaceId\":\"\",\"group\":\"G\",\"dataId\":\"%s\",\"content\":\"%s\"}"
                                        .formatted(dataId, content))
                        .build();
        StoreFixture.at(new GroupFolder(home.resolve("data/protocol/raft/nacos_config")))
                .configuration(
                        1, 1, Entries.members("127.0.0.1:7848", "127.0.0.2:7848", "127.0.0.3:7848"))
                .entry(2, Entries.data(2, 1, write.toByteArray()))
                .vote(1, "127.0.0.1:7848")
                .write(Rocks.V5);
        return home;
    }
}
