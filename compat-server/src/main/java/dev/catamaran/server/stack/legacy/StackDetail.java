package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.MemberState;
import java.util.Optional;

/** What an operator is told of this member's part in the legacy raft, in one line. */
final class StackDetail {

    private StackDetail() {}

    static String of(LegacyStack stack, RaftLoop loop, LegacyTable table) {
        Optional<MemberState> runs = loop.state();
        if (runs.isEmpty()) {
            return "does not run: " + loop.whyStopped();
        }
        MemberState state = runs.get();
        if (stack.hasLeft()) {
            return stack.besideReal().detail(stack.leader());
        }
        if (state.held().damaged()) {
            return "datums of this member are missing, or could not be read and were set aside in"
                    + " data/catamaran/quarantine; it does not lead until it has read what the"
                    + " others hold: start those that are down. If all say this, see"
                    + " docs/runbooks/rollback.md";
        }
        if (state.leader().isEmpty() && loop.heldBack().isPresent()) {
            return "does not campaign: " + loop.heldBack().get();
        }
        if (!state.waitsFor().isEmpty()) {
            return state.waitsFor();
        }
        if (!table.loaded()) {
            return "began without records and answers no reads until it has those of its leader";
        }
        String at =
                state.followsReal()
                        ? "follows a Nacos server; overwritten by others and written again "
                                + stack.writtenAgain()
                                + " times"
                        : "position " + state.reached();
        return table.unreadable().isEmpty()
                ? at
                : "cannot be read as records: " + table.unreadable();
    }
}
