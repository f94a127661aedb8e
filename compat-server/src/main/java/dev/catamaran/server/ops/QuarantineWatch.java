package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.time.Steady;
import dev.catamaran.server.transition.AuditNote;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Puts on record when this member begins to hold deletions back, and when it does not any more:
 * those of the mirror that it runs, and those that a leader of the 1.x raft wants of it.
 */
public final class QuarantineWatch {

    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Supplier<OptionalInt> mirror;
    private final Supplier<String> because;
    private final IntSupplier legacy;
    private final AuditDesk audit;
    private final ScheduledExecutorService timer;

    /** Touched by one look at a time. */
    private boolean mirrorHeld;

    private boolean legacyHeld;

    /**
     * A watch; call {@link #start()}.
     *
     * @param mirror how many deletions the mirror holds back; empty while none runs here, or it has
     *     not weighed them yet
     * @param because why it does
     * @param legacy how many the legacy stack holds back
     * @param audit takes it on record
     * @param timer looks; owned by the caller
     */
    public QuarantineWatch(
            Supplier<OptionalInt> mirror,
            Supplier<String> because,
            IntSupplier legacy,
            AuditDesk audit,
            ScheduledExecutorService timer) {
        this.mirror = requireNonNull(mirror, "mirror is null");
        this.because = requireNonNull(because, "because is null");
        this.legacy = requireNonNull(legacy, "legacy is null");
        this.audit = requireNonNull(audit, "audit is null");
        this.timer = requireNonNull(timer, "timer is null");
    }

    /** Looks from now on. */
    public void start() {
        timer.scheduleWithFixedDelay(
                Steady.work("quarantine-look", this::look),
                LOOK.toMillis(),
                LOOK.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    void look() {
        OptionalInt held = mirror.get();
        // who hands the mirror over has not ended its quarantine
        mirrorHeld =
                held.isPresent() && look(mirrorHeld, held.getAsInt(), "the mirror", because.get());
        legacyHeld =
                look(
                        legacyHeld,
                        legacy.getAsInt(),
                        "the legacy stack",
                        "the leader does not list them any more");
    }

    private boolean look(boolean before, int held, String who, String why) {
        boolean now = held > 0;
        if (now != before) {
            audit.tell(
                    AuditNote.Kind.QUARANTINE,
                    Optional.empty(),
                    who + (now ? " holds deletions back" : " holds no deletions back any more"),
                    now ? Map.of("held", Integer.toString(held), "because", why) : Map.of());
        }
        return now;
    }
}
