package dev.catamaran.server.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.records.ServiceKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Batches by size and by time. */
class DirtyServicesTest {

    private static final Duration LINGER = Duration.ofMillis(200);
    private static final long MS = 1_000_000;

    private final DirtyServices dirty = new DirtyServices();

    @Test
    void aServiceThatKeepsChangingIsDueByItsFirstChange() {
        dirty.add(key("a"), 0);
        dirty.add(key("a"), 190 * MS);
        dirty.add(key("b"), 190 * MS);

        assertThat(dirty.takeDue(3, LINGER, any -> 1, 199 * MS)).isEmpty();
        assertThat(dirty.takeDue(3, LINGER, any -> 1, 200 * MS))
                .containsOnlyKeys(key("a"), key("b"));
    }

    @Test
    void aFullBatchDoesNotWait() {
        dirty.add(key("a"), 0);
        dirty.add(key("b"), 0);
        dirty.add(key("c"), 0);

        assertThat(dirty.takeDue(2, LINGER, any -> 1, 0)).containsOnlyKeys(key("a"), key("b"));
        assertThat(dirty.takeDue(2, LINGER, any -> 1, 0)).isEmpty();
    }

    @Test
    void oneBatchGoesAtOnceWhenItIsHurried() {
        dirty.add(key("a"), 0);
        dirty.hurry();
        assertThat(dirty.takeDue(3, LINGER, any -> 1, 0)).containsOnlyKeys(key("a"));

        dirty.add(key("b"), 0);
        assertThat(dirty.takeDue(3, LINGER, any -> 1, 0)).isEmpty();
    }

    @Test
    void largeServicesGoInSlicesThatAreSpreadOverTheLinger() {
        List.of("a", "b", "c", "d", "e", "f", "g", "h").forEach(name -> dirty.add(key(name), 0));

        assertThat(halfSlicesAt(49)).isEmpty();
        assertThat(halfSlicesAt(50)).containsOnlyKeys(key("a"), key("b"));
        dirty.add(key("a"), 50 * MS);
        dirty.add(key("b"), 50 * MS);
        assertThat(halfSlicesAt(99)).isEmpty();
        assertThat(halfSlicesAt(150))
                .as("a mirror that is late takes more")
                .containsOnlyKeys(key("c"), key("d"), key("e"), key("f"));
    }

    @Test
    void aServiceOfManySlicesIsCopiedOnceInALinger() {
        int copies = 0;
        for (long ms = 0; ms < 2_000; ms += 10) {
            dirty.add(key("a"), ms * MS);
            copies += dirty.takeDue(9, LINGER, any -> 20 * DirtyServices.SLICE, ms * MS).size();
        }

        assertThat(copies).isEqualTo(10);
    }

    @Test
    void whatIsOverdueGoesWhateverItsSize() {
        List.of("a", "b").forEach(name -> dirty.add(key(name), 0));
        assertThat(halfSlicesAt(260)).hasSize(2);
        List.of("a", "b", "c", "d", "e").forEach(name -> dirty.putBack(key(name), 0));

        assertThat(halfSlicesAt(270)).hasSize(5);
    }

    private Map<ServiceKey, Long> halfSlicesAt(long ms) {
        return dirty.takeDue(99, LINGER, any -> DirtyServices.SLICE / 2, ms * MS);
    }

    @Test
    void changesLingerLongOnlyWhileClientsAreBusy() {
        MirrorSettings settings =
                new MirrorSettings(ReconcileLimits.DEFAULT, Duration.ZERO, LINGER);
        for (long ms = 0; ms < 2_000; ms += 50) {
            dirty.add(key("a"), ms * MS);
        }
        assertThat(settings.lingerAt(dirty.perSecond(2_000 * MS))).isEqualTo(LINGER);

        for (long ms = 2_000; ms < 4_000; ms++) {
            dirty.add(key("a"), ms * MS);
        }
        assertThat(settings.lingerAt(dirty.perSecond(4_000 * MS))).hasSeconds(3);
        assertThat(settings.lingerAt(dirty.perSecond(5_000 * MS))).isEqualTo(LINGER);
    }

    private static ServiceKey key(String name) {
        return ServiceKey.of("public", "G", name);
    }
}
