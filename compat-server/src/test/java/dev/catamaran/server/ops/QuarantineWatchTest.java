package dev.catamaran.server.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.stack.Checkpoint;
import dev.catamaran.server.transition.AuditChain;
import dev.catamaran.server.transition.AuditNote;
import dev.catamaran.server.transition.AuditTrail;
import dev.catamaran.server.transition.ManualGroup;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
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

    @Test
    void aNoteThatNeverGotOnRecordIsToldAgainAndThenNoMore() {
        Trail trail = new Trail();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        MemberClient nobody = (method, to, path, type, body, wait) -> new CompletableFuture<>();
        AuditDesk desk = new AuditDesk(trail, new ManualGroup(), nobody, "10.0.0.1:8848");
        QuarantineWatch watch =
                new QuarantineWatch(
                        () -> OptionalInt.of(30), () -> "many", () -> 0, desk, trail, timer);

        for (int look = 0; look < 300; look++) {
            watch.look();
        }

        timer.shutdown();
        assertThat(trail.notes).isEqualTo(2);
        assertThat(QuarantineWatch.isOpen(trail.chain())).isTrue();
    }

    /** Never answers the first note, and has not kept it. */
    private static final class Trail implements AuditTrail {
        private AuditChain chain = AuditChain.EMPTY;
        private int notes;

        @Override
        public AuditChain chain() {
            return chain;
        }

        @Override
        public CompletableFuture<Boolean> record(AuditNote note) {
            if (notes++ == 0) {
                return new CompletableFuture<>();
            }
            chain = chain.with(entry(note.kind().word(), note.what()));
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public Optional<Checkpoint> checkpoint() {
            return Optional.empty();
        }

        @Override
        public void commit(Checkpoint next) {}
    }

    private static String entry(String kind, String what) {
        return "{\"kind\":\"%s\",\"what\":\"%s\"}".formatted(kind, what);
    }
}
