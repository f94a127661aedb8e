package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.time.Steady;
import dev.catamaran.server.transition.AuditChain;
import dev.catamaran.server.transition.AuditNote;
import dev.catamaran.server.transition.AuditTrail;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Puts on record when this member begins to hold deletions back, and when it does not any more:
 * those of the mirror that it runs, and those that a leader of the 1.x raft wants of it.
 */
public final class QuarantineWatch {

    private static final Duration LOOK = Duration.ofSeconds(1);

    /** After so many a note is on record or lost; the next mirror goes by the record. */
    private static final int LOOKS_TRUSTED = 60;

    private static final String MIRROR = "the mirror";
    private static final String BEGUN = " holds deletions back";

    private final Supplier<OptionalInt> mirror;
    private final Supplier<String> because;
    private final IntSupplier legacy;
    private final AuditDesk audit;
    private final AuditTrail trail;
    private final ScheduledExecutorService timer;

    /** Touched by one look at a time. */
    private Optional<Boolean> mirrorHeld = Optional.empty();

    private boolean legacyHeld;
    private int looksSinceTold;

    /**
     * A watch; call {@link #start()}.
     *
     * @param mirror how many deletions the mirror holds back; empty while none runs here, or it has
     *     not weighed them yet
     * @param because why it does
     * @param legacy how many the legacy stack holds back
     * @param audit takes it on record
     * @param trail what is on record
     * @param timer looks; owned by the caller
     */
    public QuarantineWatch(
            Supplier<OptionalInt> mirror,
            Supplier<String> because,
            IntSupplier legacy,
            AuditDesk audit,
            AuditTrail trail,
            ScheduledExecutorService timer) {
        this.mirror = requireNonNull(mirror, "mirror is null");
        this.because = requireNonNull(because, "because is null");
        this.legacy = requireNonNull(legacy, "legacy is null");
        this.audit = requireNonNull(audit, "audit is null");
        this.trail = requireNonNull(trail, "trail is null");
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

    /** Whether the last that a mirror has put on record is that it holds deletions back. */
    public static boolean isOpen(AuditChain chain) {
        return chain.lines().stream()
                .filter(line -> line.contains(MIRROR))
                .map(line -> JsonMapper.shared().readTree(line).path("entry"))
                .filter(
                        entry ->
                                entry.path("kind")
                                        .asString("")
                                        .equals(AuditNote.Kind.QUARANTINE.word()))
                .map(entry -> entry.path("what").asString(""))
                .filter(what -> what.startsWith(MIRROR))
                .reduce("", (earlier, later) -> later)
                .equals(MIRROR + BEGUN);
    }

    void look() {
        OptionalInt held = mirror.get();
        if (held.isPresent() && ++looksSinceTold % LOOKS_TRUSTED != 0) {
            boolean before = mirrorHeld.orElseGet(() -> isOpen(trail.chain()));
            mirrorHeld = Optional.of(look(before, held.getAsInt(), MIRROR, because.get()));
        } else {
            // who hands the mirror over has not ended its quarantine
            mirrorHeld = Optional.empty();
        }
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
            looksSinceTold = 0;
            audit.tell(
                    AuditNote.Kind.QUARANTINE,
                    Optional.empty(),
                    who + (now ? BEGUN : " holds no deletions back any more"),
                    now ? Map.of("held", Integer.toString(held), "because", why) : Map.of());
        }
        return now;
    }
}
