package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.transition.Caller;
import dev.catamaran.server.transition.TransitionGroup;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An operator's word that a mass delete which the mirror holds back was meant. */
public final class DeleteConfirmation {

    /** Path below {@code /catamaran/v1/} and {@code /catamaran/v1/internal/}. */
    static final String PATH = "mirror/confirm-deletes";

    private static final Logger LOG = LoggerFactory.getLogger(DeleteConfirmation.class);
    private static final JsonMapper JSON = JsonMapper.builder().build();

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

    /** Confirms, wherever the mirror runs. */
    CompletableFuture<OpsAnswer> confirm(byte[] body, Caller caller) {
        return group.isLeader()
                ? confirmHere(body, caller)
                : leadership.forward("POST", PATH + "?" + Callers.query(caller), body);
    }

    /** Confirms on this member. */
    CompletableFuture<OpsAnswer> confirmHere(byte[] body, Caller caller) {
        int held = mirror.status().quarantined();
        String text = new String(body, StandardCharsets.UTF_8);
        Optional<OpsAnswer> refusal = refusal(held, mirror.status().sourceComplete(), text);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        return audit.ordered(
                        caller,
                        "confirm deletions that the mirror holds back",
                        Map.of("held", Integer.toString(held)))
                .thenApply(
                        recorded -> {
                            if (!recorded) {
                                return Leadership.notOnRecord();
                            }
                            mirror.confirmDeletes(held);
                            LOG.info("deletes-confirmed held={}", held);
                            return new OpsAnswer(OpsAnswer.OK, "{\"confirmed\":" + held + "}");
                        });
    }

    /** Why a body does not let so many deletions pass; empty if it does. Pure. */
    static Optional<OpsAnswer> refusal(int held, boolean sourceComplete, String body) {
        if (held == 0) {
            return refused("nothing is held back", "look at /catamaran/v1/status");
        }
        if (!sourceComplete) {
            return refused(
                    "the primary has not been read whole, and nothing is deleted until it has",
                    "look at /catamaran/v1/status for records that cannot be read");
        }
        String repeat =
                "look at /catamaran/v1/diff, then repeat with the body {\"confirm\":true,\"held\":"
                        + held
                        + "}";
        if (!confirmed(body)) {
            return refused(held + " deletions are held back", repeat);
        }
        JsonNode seen = JSON.readTree(body).path("held");
        if (!seen.isMissingNode() && !seen.isInt()) {
            return refused("held is no whole number", repeat);
        }
        return seen.asInt(held) < held
                ? refused(
                        held + " deletions are held back, not " + seen,
                        "look at /catamaran/v1/diff again, then confirm that many")
                : Optional.empty();
    }

    /** Whether a body says {@code confirm}. */
    static boolean confirmed(String body) {
        try {
            return JSON.readTree(body).path("confirm").asBoolean(false);
        } catch (JacksonException notJson) {
            return false;
        }
    }

    private static Optional<OpsAnswer> refused(String evidence, String change) {
        return Optional.of(
                new OpsAnswer(
                        OpsAnswer.REFUSED,
                        Reasons.one("confirm-needed", evidence, change).toString()));
    }
}
