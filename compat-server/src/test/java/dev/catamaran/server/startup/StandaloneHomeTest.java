package dev.catamaran.server.startup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.server.MemberPorts;
import dev.catamaran.server.member.lookup.CachedList;
import dev.catamaran.server.settings.SettingKey;
import dev.catamaran.server.settings.SettingSources.Raw;
import dev.catamaran.server.settings.SettingsReader;
import dev.catamaran.server.settings.SettingsReader.Reading;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.startup.StartChecks.Outcome;
import dev.catamaran.server.transition.StateFile;
import dev.catamaran.server.transition.TransitionState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that was started without a list, and is given one later. */
class StandaloneHomeTest {

    private static final String RECORD =
            "data/naming/data/public/com.alibaba.nacos.naming.domains.meta.public##G@@s";

    @TempDir private Path home;

    private String self = "";
    private HttpServer other;

    @BeforeEach
    void prepare() throws IOException {
        self = "127.0.0.1:" + MemberPorts.free();
        other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    @AfterEach
    void stop() {
        other.stop(0);
    }

    @Test
    void beginsAnewWithTheOthersIfNobodyEverWroteToIt() throws IOException {
        wasAlone();

        Outcome.Ready ready = (Outcome.Ready) start(both());

        assertThat(ready.saved()).isInstanceOf(StateFile.Reading.Absent.class);
        assertThat(ready.notes()).anyMatch(note -> note.contains("was a cluster by itself"));
        assertThat(home.resolve("data/catamaran/backup/alone-1/cluster-id")).hasContent("1f-1");
        ready.lock().close();
    }

    @Test
    void staysWhatItIsWhileItIsAlone() throws IOException {
        wasAlone();

        Outcome.Ready ready = (Outcome.Ready) start(self);

        assertThat(ready.saved()).isInstanceOf(StateFile.Reading.Present.class);
        ready.lock().close();
    }

    @Test
    void bringsItsRecordsAlongToThoseThatHaveNone() throws IOException {
        record();
        wasAlone();
        answers("", 0);

        Outcome.Ready ready = (Outcome.Ready) start(both());

        assertThat(ready.saved()).isInstanceOf(StateFile.Reading.Present.class);
        assertThat(home.resolve(RECORD)).exists();
        ready.lock().close();
    }

    @Test
    void isRefusedBesideOneThatHasRecordsOfItsOwn() throws IOException {
        record();
        wasAlone();
        answers("2e-2", 7);

        StartRefusal refusal = ((Outcome.Refused) start(both())).refusal();

        assertThat(refusal.what())
                .contains(self + " belongs to cluster 1f-1 and holds 1 service")
                .contains("127.0.0.1:" + other.getAddress().getPort() + " belongs to cluster 2e-2")
                .contains("holds 7 services")
                .contains("catamaran migrate");
        assertThat(CachedList.of(home, 8848)).containsExactly(self);
        Outcome.Ready alone = (Outcome.Ready) start(self);
        alone.lock().close();
    }

    /** A member that was once in a cluster lost its state: only its peers know it. */
    @Test
    void aMemberOfSeveralKeepsItsClusterWhateverItsListSays() throws IOException {
        wasAlone();
        CachedList.keep(home, List.of(self, "127.0.0.1:9999"));

        Outcome.Ready ready = (Outcome.Ready) start(both());

        assertThat(ready.saved()).isInstanceOf(StateFile.Reading.Present.class);
        ready.lock().close();
    }

    /** As a member leaves its home that ran alone until its group had decided. */
    private void wasAlone() throws IOException {
        Outcome.Ready first = (Outcome.Ready) start(self);
        first.lock().close();
        new StateFile(home, self)
                .save(
                        new TransitionState(
                                "1f-1", 1, UpgradeState.START, StackPosition.NONE, "", "first"));
    }

    private void record() throws IOException {
        Path file = home.resolve(RECORD);
        Files.createDirectories(file.getParent());
        Files.writeString(
                file,
                "{\"key\":\"com.alibaba.nacos.naming.domains.meta.public##G@@s\",\"value\":"
                        + "{\"name\":\"G@@s\",\"namespaceId\":\"public\",\"groupName\":\"G\"},"
                        + "\"timestamp\":1}");
    }

    private void answers(String cluster, int services) {
        int port = other.getAddress().getPort();
        byte[] body =
                ("{\"code\":200,\"data\":{\"ip\":\"127.0.0.1\",\"port\":"
                                + port
                                + ",\"extendInfo\":{\"catamaran\":{\"version\":\"0.1.0\",\"cluster\":\""
                                + cluster
                                + "\",\"services\":"
                                + services
                                + "}}}}")
                        .getBytes(StandardCharsets.UTF_8);
        other.createContext(
                "/nacos/v1/core/cluster/self",
                call -> {
                    call.sendResponseHeaders(200, body.length);
                    call.getResponseBody().write(body);
                    call.close();
                });
        other.start();
    }

    private String both() {
        return self + ",127.0.0.1:" + other.getAddress().getPort();
    }

    private Outcome start(String members) {
        Reading reading =
                SettingsReader.read(
                        Map.of(
                                SettingKey.HOME,
                                new Raw(home.toString(), "test"),
                                SettingKey.ADDRESS,
                                new Raw(self, "test"),
                                SettingKey.MEMBERS,
                                new Raw(members, "test")),
                        Map.of(),
                        Map.of(),
                        Map.of());
        return StartChecks.run(((Reading.Usable) reading).settings());
    }
}
