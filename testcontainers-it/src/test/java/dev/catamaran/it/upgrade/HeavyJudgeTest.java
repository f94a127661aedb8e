package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.server.NacosClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class HeavyJudgeTest {
    private static final String IP = "127.0.0.2";

    @TempDir Path logs;
    private final Timeline timeline = new Timeline();

    @BeforeEach
    void aMemberShowsAnUnhealthyPersistentInstance() throws IOException {
        timeline.recordLists();
        timeline.registered("orders", IP, Observation.HTTP, at(0));
        timeline.answered("member", "FINALIZED", 0);
        list("member", "store-0", 10, false);
        snapshotLoadedAt(50);
    }

    private static Span at(long second) {
        return new Span(second * 1000, second * 1000);
    }

    private void list(String observer, String service, int second, boolean healthy) {
        timeline.listed(
                observer,
                service,
                at(second),
                List.of(new NacosClient.Instance(IP + ":8080", healthy, true)));
    }

    private void log(String file, int second, String text) throws IOException {
        Files.writeString(
                logs.resolve(file), "1970-01-01 00:00:%02d,000 INFO %s".formatted(second, text));
    }

    private void snapshotLoadedAt(int second) throws IOException {
        log(
                "protocol-distro.log",
                second,
                "[DISTRO-INIT] load snapshot Nacos:Naming:v2:ClientData from member");
    }

    private List<String> violations(Observation... reads) throws IOException {
        list("member", "store-0", 20, true);
        JsonMapper json = JsonMapper.shared();
        Recording saved =
                json.readValue(json.writeValueAsString(timeline.recording()), Recording.class);
        return HeavyJudge.violations(
                NacosLogs.addTo(saved, logs, ZoneOffset.UTC), new Figures(List.of(reads)));
    }

    @Test
    void aRunNeedsLogsAndARecoveredPersistentInstance() throws IOException {
        assertThat(HeavyJudge.violations(timeline.recording(), new Figures(List.of()))).hasSize(2);
        assertThat(violations()).isEmpty();
    }

    @Test
    void nacosMayExpireNoLiveInstanceInTheJudgedPeriod() throws IOException {
        String expiry = "[AUTO-DELETE-IP] ip: {\"ip\":\"127.0.0.2\",\"port\":8080}";
        log("naming-server.log", 5, expiry);
        assertThat(violations()).isEmpty();
        log("naming-server.log.1", 15, expiry);
        assertThat(violations()).singleElement().asString().contains("rule 7");
    }

    @Test
    void anOfflineInstanceStaysHiddenAndReturnsWhenEnabled() throws IOException {
        timeline.answered("nacos", Observation.NACOS, 0);
        timeline.switched(IP, false, at(10));
        timeline.listed("nacos", "orders", at(55), List.of());
        timeline.quiet(new Span(40_000, 60_000));
        assertThat(violations()).isEmpty();
        timeline.switched(IP, true, at(30));
        assertThat(violations()).singleElement().asString().contains("rule 6");
        list("member", "orders", 25, true);
        assertThat(violations()).anyMatch(one -> one.contains("rule 5"));
    }

    @Test
    void aSnapshotExcusesNoDeregistrationLongBeforeItsLoad() throws IOException {
        timeline.answered("joining", "FINALIZED", 10_000);
        timeline.silent("joining", 11_000);
        timeline.ended(IP, Ending.DEREGISTERED, at(20));
        list("member", "orders", 55, true);
        timeline.answered("joining", Observation.NACOS, 56_000);
        timeline.clusterSeen(true, false, 57_000);
        assertThat(violations()).singleElement().asString().contains("rule 2");
        snapshotLoadedAt(21);
        assertThat(violations()).isEmpty();
    }

    @Test
    void serversHaveTheCurrentConfigInAQuietPeriod() throws IOException {
        Observation stale =
                new Observation(
                        Observation.Kind.CONFIG_READ,
                        55_000,
                        55_000,
                        "nacos",
                        "",
                        false,
                        List.of("old"));
        assertThat(violations(stale)).isEmpty();
        timeline.quiet(new Span(40_000, 60_000));
        assertThat(violations(stale)).hasSize(1);
    }
}
