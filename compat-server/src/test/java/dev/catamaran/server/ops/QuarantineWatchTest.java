package dev.catamaran.server.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.transition.AuditChain;
import org.junit.jupiter.api.Test;

class QuarantineWatchTest {

    /** These texts stand in the homes of running clusters. */
    @Test
    void theLastWordOfAMirrorInTheAuditSaysWhetherAQuarantineIsOpen() {
        AuditChain open =
                AuditChain.EMPTY
                        .with(entry("quarantine", "the mirror holds deletions back"))
                        .with(
                                entry(
                                        "quarantine",
                                        "the legacy stack holds no deletions back any more"))
                        .with(entry("order", "the mirror holds no deletions back any more"));
        AuditChain ended =
                open.with(entry("quarantine", "the mirror holds no deletions back any more"));

        assertThat(QuarantineWatch.isOpen(AuditChain.EMPTY)).isFalse();
        assertThat(QuarantineWatch.isOpen(open)).isTrue();
        assertThat(QuarantineWatch.isOpen(ended)).isFalse();
    }

    private static String entry(String kind, String what) {
        return "{\"kind\":\"%s\",\"what\":\"%s\"}".formatted(kind, what);
    }
}
