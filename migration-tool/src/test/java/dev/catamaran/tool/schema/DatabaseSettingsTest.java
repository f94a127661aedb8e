package dev.catamaran.tool.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each home has Derby's files, and settings with a database's URL but without a platform. */
class DatabaseSettingsTest {

    private static final String MEMBERS = "10.0.0.1:8848\n10.0.0.2:8848\n10.0.0.3:8848\n";

    @TempDir Path home;

    @BeforeEach
    void writeHome() throws IOException {
        write("conf/application.properties", "db.url.0=jdbc:mysql://127.0.0.1:1/nacos");
        write("data/derby-data/service.properties", "");
    }

    @Test
    void aClusterWithoutTheConfigGroupUsesMysql() throws IOException {
        write("conf/cluster.conf", MEMBERS);
        assertThat(platform()).isEqualTo("mysql");

        write("logs/start.out", "java -Xms2g -Dnacos.home=/opt/nacos -jar nacos-server.jar");
        assertThat(platform()).isEqualTo("mysql");
    }

    @Test
    void aClusterWithTheConfigGroupUsesDerby() throws IOException {
        write("conf/cluster.conf", MEMBERS);
        write("data/protocol/raft/nacos_config/log/CURRENT", "");
        assertThat(platform()).isEqualTo("derby");
    }

    @Test
    void aStandaloneServerUsesDerby() throws IOException {
        write("data/protocol/raft/naming_service_metadata/log/CURRENT", "");
        assertThat(platform()).isEqualTo("derby");

        write("conf/cluster.conf", "# 10.0.0.1:8848\n");
        assertThat(platform()).isEqualTo("derby");
    }

    @Test
    void aStandaloneServerWithAnUnusedMemberListUsesDerby() throws IOException {
        write("conf/cluster.conf", MEMBERS);
        write("logs/start.out", "java -Dnacos.standalone=true -Dnacos.home=/opt/nacos");
        assertThat(platform()).isEqualTo("derby");
    }

    private String platform() throws IOException {
        return DatabaseSettings.read(home, Map.of()).platform();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Files.writeString(home.resolve(name), text);
    }
}
