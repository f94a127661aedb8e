package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.mirror.MirrorStatus;
import dev.catamaran.server.transition.Caller;
import dev.catamaran.server.transition.TransitionGroup;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** An operator's word that a mass delete which the mirror holds back was meant. */
public final class DeleteConfirmation {

    /** Path below {@code /catamaran/v1/} and {@code /catamaran/v1/internal/}. */
    public static final String PATH = "mirror/confirm-deletes";

    private static final Logger LOG = LoggerFactory.getLogger(DeleteConfirmation.class);
    private static final String WHAT = "confirm deletions that the mirror holds back";

    private final TransitionGroup group;
    private final Leadership leadership;
    private final Mirror mirror;
    private final AuditDesk audit;

    /**
     * A confirmation desk.
     *
     * @param group says who runs the mirror
     * @param leadership reaches that member
     * @param mirror this member's mirror
     * @param audit takes the word on record
     */
    public DeleteConfirmation(
            TransitionGroup group, Leadership leadership, Mirror mirror, AuditDesk audit) {
        this.group = requireNonNull(group, "group is null");
        this.leadership = requireNonNull(leadership, "leadership is null");
        this.mirror = requireNonNull(mirror, "mirror is null");
        this.audit = requireNonNull(audit, "audit is null");
    }

    /**
     * What an operator has sent.
     *
     * @param confirm whether the deletions are meant
     * @param held how many the operator has seen; empty for all that are held back
     */
    public record Word(boolean confirm, OptionalInt held, String reason, String by) {

        private static final Set<String> FIELDS = Set.of("confirm", "held", "reason", "by");

        /**
         * Refuses unknown fields, so that a misspelt count or a hope for a dry run deletes nothing.
         *
         * @throws IllegalArgumentException saying what is wrong with it
         */
        public static Word read(byte[] body) {
            JsonNode node = OrderJson.object(body);
            OrderJson.check(node, FIELDS);
            JsonNode held = node.path("held");
            if (!held.isMissingNode() && !held.isInt()) {
                throw new IllegalArgumentException("'held' is no whole number");
            }
            return new Word(
                    OrderJson.flag(node, "confirm"),
                    held.isInt() ? OptionalInt.of(held.intValue()) : OptionalInt.empty(),
                    OrderJson.text(node, "reason"),
                    OrderJson.text(node, "by"));
        }

        /**
         * Why it does not let so many deletions pass; empty if it does.
         *
         * @param shown path at which they can be looked at
         */
        public Optional<OpsAnswer> refusal(int now, String shown) {
            if (now == 0) {
                return refused("nothing is held back", "look at GET " + shown);
            }
            String repeat =
                    "look at GET %s, then repeat with the body {\"confirm\":true,\"held\":%d}"
                            .formatted(shown, now);
            if (!confirm) {
                return refused(now + " deletions are held back", repeat);
            }
            return held.orElse(now) < now
                    ? refused(now + " deletions are held back, not " + held.getAsInt(), repeat)
                    : Optional.empty();
        }

        /** For the audit. */
        public Map<String, String> details(int now) {
            return Map.of("held", Integer.toString(now), "reason", reason);
        }
    }

    /** Confirms, wherever the mirror runs. */
    public CompletableFuture<OpsAnswer> confirm(byte[] body, Caller caller) {
        return group.isLeader()
                ? confirmHere(body, caller)
                : leadership.forward("POST", PATH + "?" + Callers.query(caller), body);
    }

    /** Confirms on this member; the word is on record before it is followed, or refused. */
    public CompletableFuture<OpsAnswer> confirmHere(byte[] body, Caller caller) {
        Word word;
        try {
            word = Word.read(body);
        } catch (IllegalArgumentException illegal) {
            return CompletableFuture.completedFuture(Leadership.illegal(illegal));
        }
        MirrorStatus status = mirror.status();
        int held = status.quarantined();
        Optional<OpsAnswer> refusal =
                held > 0 && !status.sourceComplete()
                        ? refused(
                                "the primary has not been read whole, and nothing is deleted until"
                                        + " it has",
                                "look at /catamaran/v1/status for records that cannot be read")
                        : word.refusal(held, "/catamaran/v1/diff");
        String what = refusal.isEmpty() ? WHAT : "refused: " + WHAT;
        return audit.ordered(Callers.named(caller, word.by()), what, word.details(held))
                .thenApply(
                        recorded ->
                                refusal.orElseGet(
                                        () -> recorded ? pass(held) : Leadership.notOnRecord()));
    }

    private OpsAnswer pass(int held) {
        mirror.confirmDeletes(held);
        LOG.info("deletes-confirmed held={}", held);
        return new OpsAnswer(OpsAnswer.OK, "{\"confirmed\":" + held + "}");
    }

    private static Optional<OpsAnswer> refused(String evidence, String change) {
        return Optional.of(
                new OpsAnswer(
                        OpsAnswer.REFUSED,
                        Reasons.one("confirm-needed", evidence, change).toString()));
    }
}
