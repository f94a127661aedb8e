package dev.catamaran.tool.upgrade.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.home.HomeLayout;
import dev.catamaran.tool.home.SampleHome;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoppedHomeTest {

    private static final Member ADDRESS = new Member("127.0.0.1", 8868);

    @TempDir Path folder;

    private Path write(String file, String text) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        return Files.writeString(path, text);
    }

    private StoppedHome home(String name) throws Exception {
        return StoppedHome.at(folder.resolve(name));
    }

    private byte[] packedSample() throws Exception {
        SampleHome.writeTo(folder.resolve("leader"));
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        home("leader").pack(packed);
        return packed.toByteArray();
    }

    @Test
    void aFollowerGetsExactlyTheLeadersRecordsAndKeepsItsOwnAside() throws Exception {
        write("follower/data/naming/data/public/deleted-meanwhile", "old");

        home("follower").unpack(new ByteArrayInputStream(packedSample()));

        assertThat(HomeLayout.of(folder.resolve("follower")).legacyDigest())
                .isEqualTo(HomeLayout.of(folder.resolve("leader")).legacyDigest());
        assertThat(folder.resolve("follower/data/naming/data/public/deleted-meanwhile"))
                .doesNotExist();
        assertThat(folder.resolve("follower/data/attempt-1/naming/data/public/deleted-meanwhile"))
                .hasContent("old");
    }

    @Test
    void aCutOrDamagedArchiveChangesNothing() throws Exception {
        Path own = write("follower/data/naming/meta.properties", "term=1");
        byte[] packed = packedSample();
        byte[] damaged = packed.clone();
        damaged[packed.length / 3] ^= 0x55;
        damaged[200] ^= 0x55;

        for (byte[] bytes :
                List.of(new byte[0], Arrays.copyOf(packed, packed.length / 2), damaged)) {
            assertThatThrownBy(() -> home("follower").unpack(new ByteArrayInputStream(bytes)))
                    .isInstanceOf(Refusal.class);
            assertThat(own).hasContent("term=1");
            assertThat(folder.resolve("follower/data").toFile().list()).containsExactly("naming");
        }
    }

    @Test
    void nacos1GetsTheRecordsWithoutCatamaransStateAndRaftLogs() throws Exception {
        List<String> moved =
                List.of(
                        "catamaran/home.json",
                        "upgrade.state",
                        "protocol/raft/catamaran_transition/log/CURRENT",
                        "protocol/raft/naming_persistent_service/log/CURRENT");
        for (String file : moved) {
            write("node/data/" + file, "");
        }
        Path record = write("node/data/naming/meta.properties", "term=1");

        home("node").forNacos1();

        assertThat(moved).noneMatch(file -> Files.exists(folder.resolve("node/data/" + file)));
        assertThat(record).exists();
        assertThat(folder.resolve("node/data/attempt-1/catamaran/home.json")).exists();
        assertThat(home("node").forNacos1()).contains("as it is");
    }

    @Test
    void onlyTheLossyFilesOfNacos13AreMovedAside() throws Exception {
        write("lossy/data/naming/data/public/a.datum", "");
        SampleHome.writeTo(folder.resolve("whole"));

        home("lossy").forCatamaran();

        assertThat(folder.resolve("lossy/data").toFile().list()).containsExactly("catamaran");
        assertThat(home("lossy").forCatamaran()).contains("as it is");
        assertThat(home("whole").forCatamaran()).contains("as it is");
    }

    @Test
    void thePhaseOfAHomeLimitsWhatMayFollow() throws Exception {
        write("node/data/upgrade.state", "catamaran.phase=JRAFT");
        assertThatThrownBy(() -> home("node").pack(new ByteArrayOutputStream()))
                .hasMessageContaining("stopped in JRAFT");
        assertThatThrownBy(() -> home("node").forNacos2(folder.resolve("n2"), ADDRESS, Map.of()))
                .hasMessageContaining("Finalize the cluster first");

        write("node/data/upgrade.state", "catamaran.phase=FINALIZED");
        assertThatThrownBy(() -> home("node").forNacos1()).hasMessageContaining("is FINALIZED");
    }

    @Test
    void theHomeOfARunningServerIsRefused() throws Exception {
        Path lock = write("node/data/protocol/raft/naming_persistent_service/log/LOCK", "");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
            channel.lock();
            assertThatThrownBy(() -> home("node")).hasMessageContaining("a server still uses");
        }
    }

    @Test
    void nacos2GetsTheSettingsAndTheDataHoweverOftenItIsAsked() throws Exception {
        write("node/data/upgrade.state", "catamaran.phase=FINALIZED");
        write("node/conf/cluster.conf", ADDRESS + "\n");
        write(
                "node/conf/application.properties",
                "db.url.0=jdbc:mysql://127.0.0.1/nacos\ndb.user=u\ndb.password=p\n");
        write("n2/conf/application.properties", "server.port=8848\nown=kept\n");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Start-Class", "com.alibaba.nacos.Nacos");
        manifest.getMainAttributes().putValue("Implementation-Version", "2.5.1");
        new JarOutputStream(
                        Files.newOutputStream(write("n2/target/nacos-server.jar", "")), manifest)
                .close();

        for (int i = 0; i < 2; i++) {
            home("node").forNacos2(folder.resolve("n2"), ADDRESS, Map.of());
        }

        assertThat(folder.resolve("n2/data/upgrade.state")).exists();
        assertThat(folder.resolve("n2/conf/cluster.conf")).hasContent(ADDRESS.toString());
        assertThat(
                        NacosProperties.parse(
                                Files.readAllBytes(
                                        folder.resolve("n2/conf/application.properties"))))
                .containsEntry("server.port", "8868")
                .containsEntry("db.password.0", "p")
                .containsEntry("own", "kept")
                .containsEntry("nacos.naming.data.warmup", "true");
        assertThat(folder.resolve("n2/conf/application.properties.dist"))
                .content()
                .doesNotContain("db.");

        write("n2/data/written-by-nacos2", "");
        for (int i = 0; i < 2; i++) {
            home("node").backFromNacos2(folder.resolve("n2"));
        }

        assertThat(folder.resolve("node/data/written-by-nacos2")).exists();
        assertThat(folder.resolve("n2/data")).doesNotExist();
        home("node").forNacos2(folder.resolve("n2"), ADDRESS, Map.of());
        assertThat(folder.resolve("n2/data/upgrade.state")).exists();
    }

    @Test
    void dataBehindALinkComesBackAndTwoCopiesAreRefused() throws Exception {
        write("node/data/upgrade.state", "catamaran.phase=FINALIZED");
        Path nacos = Files.createDirectory(folder.resolve("n2"));
        Files.createSymbolicLink(nacos.resolve("data"), folder.resolve("node/data"));

        home("node").backFromNacos2(nacos);

        assertThat(nacos).isEmptyDirectory();
        assertThat(folder.resolve("node/data/upgrade.state")).exists();
        write("n2/data/upgrade.state", "catamaran.phase=FINALIZED");
        assertThatThrownBy(() -> home("node").backFromNacos2(nacos)).hasMessageContaining("both");
    }
}
