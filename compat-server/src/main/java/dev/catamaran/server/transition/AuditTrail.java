package dev.catamaran.server.transition;

import dev.catamaran.server.stack.Checkpoint;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The audit in the transition group, seen from one member. */
public interface AuditTrail {

    /** This member's copy. */
    AuditChain chain();

    /**
     * Puts a note on record. Completes with {@code true} once a majority has it, with {@code false}
     * if it certainly is not on record because this member does not lead the group, and
     * exceptionally if that is unknown.
     */
    CompletableFuture<Boolean> record(AuditNote note);

    /**
     * The mirror's last checkpoint in this member's copy. It stands beside the chain, not in it.
     */
    Optional<Checkpoint> checkpoint();

    /**
     * Has a checkpoint take the place of the last, if this member leads; {@link #checkpoint} tells.
     */
    void commit(Checkpoint next);
}
