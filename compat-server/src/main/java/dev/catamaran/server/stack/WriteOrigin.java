package dev.catamaran.server.stack;

import static java.util.Objects.requireNonNull;

/**
 * On whose behalf a command is submitted, and what its sender knew.
 *
 * @param kind a client's write or a copy by the mirror
 * @param epoch the epoch the sender had applied when it decided; the stack's leader refuses a
 *     command whose epoch is not its own
 * @param term of the transition group, in which a mirror was assigned; see {@code TermFence}
 */
public record WriteOrigin(Kind kind, long epoch, long term) {

    /** Of clients, and of members of an earlier release. */
    public static final long NO_TERM = 0;

    /** Who wants the write. */
    public enum Kind {
        CLIENT,
        MIRROR
    }

    public WriteOrigin {
        requireNonNull(kind, "kind is null");
    }

    /** An origin without a term. */
    public WriteOrigin(Kind kind, long epoch) {
        this(kind, epoch, NO_TERM);
    }
}
