package dev.catamaran.server.meter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.server.transition.ManualWatch;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FenceMeterTest {

    private static final UpgradeState MIRRORING = UpgradeState.START.movedTo(Phase.MIRRORING);
    private static final UpgradeState FENCED = MIRRORING.fencedFor(Phase.JRAFT);

    private final AtomicLong nowNanos = new AtomicLong();
    private final ManualWatch watch = new ManualWatch(MIRRORING);
    private final PrometheusMeterRegistry registry = Registries.empty();
    private final FenceMeter meter = new FenceMeter(registry, watch, nowNanos::get);

    @Test
    void aFenceIsTimedFromItsBeginningToWhatCameOfIt() {
        meter.start();
        watch.move(FENCED);
        pass(120);
        watch.move(FENCED.held("meanwhile"));
        pass(30);
        watch.move(FENCED.movedTo(Phase.JRAFT));

        assertThat(meter.last()).contains(Duration.ofMillis(150));
        assertThat(text())
                .contains("fence_seconds_sum{outcome=\"through\"} 0.15")
                .contains("fence_seconds_count{outcome=\"back\"} 0");
    }

    @Test
    void aFenceThatFellBackIsCountedApart() {
        meter.start();
        watch.move(FENCED);
        pass(40);
        watch.move(FENCED.movedTo(Phase.MIRRORING));

        assertThat(text())
                .contains("fence_seconds_sum{outcome=\"back\"} 0.04")
                .contains("fence_seconds_count{outcome=\"through\"} 0");
    }

    @Test
    void whoMissedTheEndDoesNotKnowHowLongItWas() {
        meter.start();
        watch.move(FENCED);
        pass(60_000);
        watch.move(FENCED.movedTo(Phase.MIRRORING).fencedFor(Phase.JRAFT));

        assertThat(meter.last()).isEmpty();
        pass(10);
        watch.move(FENCED.movedTo(Phase.MIRRORING).fencedFor(Phase.JRAFT).movedTo(Phase.JRAFT));
        assertThat(meter.last()).contains(Duration.ofMillis(10));
    }

    private void pass(long ms) {
        nowNanos.addAndGet(Duration.ofMillis(ms).toNanos());
    }

    private String text() {
        return registry.scrape();
    }
}
