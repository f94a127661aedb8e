package dev.catamaran.registry.v2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.decode.LimitsPage;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The page on the decoders' limits says what those of 2.x do. */
class PayloadLimitsTest {

    @Test
    void thePageNamesEachLimitWithItsValue() throws IOException {
        LimitsPage.says(
                Map.ofEntries(
                        Map.entry("LogEntries.MAX_BYTES", (long) LogEntries.MAX_BYTES),
                        Map.entry("GroupPayloads.MAX_BYTES", (long) GroupPayloads.MAX_BYTES),
                        Map.entry(
                                "Hessian.Limits.PAYLOAD",
                                (long) Hessian.Limits.PAYLOAD.maxElements()),
                        Map.entry("Hessian.Limits.maxMemory", Hessian.Limits.PAYLOAD.maxMemory()),
                        Map.entry("Hessian.MAX_TEXT", (long) Hessian.MAX_TEXT),
                        Map.entry("Hessian.MAX_DEPTH", (long) Hessian.MAX_DEPTH),
                        Map.entry("WireReaders.MAX_FIELDS", (long) WireReaders.MAX_FIELDS),
                        Map.entry(
                                "InstanceMapping.MAX_NAME_LENGTH",
                                (long) InstanceMapping.MAX_NAME_LENGTH),
                        Map.entry(
                                "InstanceMapping.MAX_IP_LENGTH",
                                (long) InstanceMapping.MAX_IP_LENGTH),
                        Map.entry("Hessian.MAX_SNAPSHOT", (long) Hessian.MAX_SNAPSHOT),
                        Map.entry(
                                "Hessian.Limits.SNAPSHOT",
                                (long) Hessian.Limits.SNAPSHOT.maxElements()),
                        Map.entry(
                                "SnapshotArchive.MAX_ENTRIES", (long) SnapshotArchive.MAX_ENTRIES),
                        Map.entry("SnapshotArchive.MAX_FILES", (long) SnapshotArchive.MAX_FILES),
                        Map.entry("SnapshotArchive.MAX_PATH", (long) SnapshotArchive.MAX_PATH)));
    }

    /** What the page says of the heap: a member's, and that of a registry of a million. */
    @Test
    void aSnapshotMayTakeHalfOfTheHeapAndItsBodyAnEighth() {
        long gigabyte = 1024 * 1024 * 1024;

        assertThat(Hessian.Limits.snapshot(gigabyte / 2))
                .isEqualTo(new Hessian.Limits(64 * 1024 * 1024, 50_000_000, gigabyte / 4));
        assertThat(Hessian.Limits.snapshot(5 * gigabyte))
                .isEqualTo(new Hessian.Limits(Hessian.MAX_SNAPSHOT, 50_000_000, 5 * gigabyte / 2));
    }
}
