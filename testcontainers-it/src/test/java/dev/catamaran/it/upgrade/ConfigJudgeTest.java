package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Recording.Tenure;
import dev.catamaran.it.upgrade.ConfigRecording.Config;
import dev.catamaran.it.upgrade.ConfigRecording.Publish;
import dev.catamaran.it.upgrade.ConfigRecording.Sighting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigJudgeTest {

    private static final String IP = "127.0.0.1";
    private static final Config PLAIN = new Config("plain", "");

    private final List<Publish> publishes =
            new ArrayList<>(List.of(new Publish("writer", PLAIN, 1, new Span(10_000, 10_000))));
    private final List<Sighting> reads = new ArrayList<>(List.of(seen(PLAIN, "release 0", 0)));
    private final List<Tenure> tenures = new ArrayList<>();
    private final List<Span> quiets = new ArrayList<>();

    private static Sighting seen(Config config, String content, long time) {
        return new Sighting("client", IP, config, content, time);
    }

    private ConfigJudge heardAt(long time) {
        Recorder recorder = new Recorder();
        tenures.forEach(recorder::put);
        quiets.forEach(recorder::addQuiet);
        return new ConfigJudge(
                new ConfigRecording(
                        publishes,
                        reads,
                        Map.of("client", 0L),
                        List.of(seen(PLAIN, "release 1", time)),
                        100_000),
                recorder.snapshot(List.of()));
    }

    @Test
    void aListenerHasFiveSeconds() {
        assertThat(heardAt(15_000).violations()).isEmpty();
        assertThat(heardAt(15_001).violations()).singleElement().asString().contains("C2");
    }

    @Test
    void onlyTheStopOfANacosServerExcusesALateValue() {
        Span stopping = new Span(11_000, 12_000);
        tenures.add(new Tenure("member", Role.CATAMARAN, new Span(0, 12_000), stopping));
        assertThat(heardAt(20_000).violations()).hasSize(1);
        tenures.add(new Tenure("nacos", Role.NACOS_1, new Span(0, 12_000), stopping));
        assertThat(heardAt(20_000).violations()).isEmpty();
    }

    @Test
    void notFoundIsAViolation() {
        reads.add(seen(PLAIN, ConfigRecording.NOT_FOUND, 1));
        assertThat(heardAt(10_000).violations()).singleElement().asString().contains("C1");
    }

    @Test
    void aBetaReleaseReachesItsAddressAndNoOther() {
        reads.add(seen(new Config("right", IP), "beta 1", 1));
        reads.add(seen(new Config("missed", IP), "release 0", 2));
        reads.add(seen(new Config("leaked", "127.0.0.2"), "beta 1", 3));
        assertThat(heardAt(10_000).violations()).hasSize(2).allMatch(one -> one.contains("C3"));
    }

    @Test
    void everyPublisherSucceedsInEveryQuietPeriod() {
        quiets.addAll(List.of(new Span(5_000, 15_000), new Span(20_000, 30_000)));
        publishes.add(new Publish("writer", PLAIN, 2, new Span(21_000, Recording.NEVER)));
        assertThat(heardAt(10_000).violations()).singleElement().asString().contains("C4");
    }
}
