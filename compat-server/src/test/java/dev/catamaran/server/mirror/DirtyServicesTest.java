package dev.catamaran.server.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.ServiceKey;
import java.time.Duration;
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

        assertThat(dirty.takeDue(3, LINGER, 199 * MS)).isEmpty();
        assertThat(dirty.takeDue(3, LINGER, 200 * MS)).containsOnlyKeys(key("a"), key("b"));
    }

    @Test
    void aFullBatchDoesNotWait() {
        dirty.add(key("a"), 0);
        dirty.add(key("b"), 0);
        dirty.add(key("c"), 0);

        assertThat(dirty.takeDue(2, LINGER, 0)).containsOnlyKeys(key("a"), key("b"));
        assertThat(dirty.takeDue(2, LINGER, 0)).isEmpty();
    }

    @Test
    void oneBatchGoesAtOnceWhenItIsHurried() {
        dirty.add(key("a"), 0);
        dirty.hurry();
        assertThat(dirty.takeDue(3, LINGER, 0)).containsOnlyKeys(key("a"));

        dirty.add(key("b"), 0);
        assertThat(dirty.takeDue(3, LINGER, 0)).isEmpty();
    }

    private static ServiceKey key(String name) {
        return ServiceKey.of("public", "G", name);
    }
}
