package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Callers that wait for the outcome of a proposal or the reply to a message. Loop thread only. */
final class PendingRequests {

    private final Map<Long, CompletableFuture<Outcome>> proposals = new HashMap<>();
    private final Map<Long, CompletableFuture<RaftReply>> replies = new HashMap<>();
    private long ids;

    /** Registers a proposal, and returns the id under which its outcome arrives. */
    long register(CompletableFuture<Outcome> outcome) {
        proposals.put(++ids, outcome);
        return ids;
    }

    /** A number for a message, under which it is answered. */
    long message(CompletableFuture<RaftReply> reply) {
        replies.put(++ids, reply);
        return ids;
    }

    void end(Effect.Ended ended) {
        CompletableFuture<Outcome> proposal = proposals.remove(ended.opId());
        if (proposal != null) {
            proposal.complete(ended.outcome());
        }
    }

    void answer(long id, RaftReply reply) {
        CompletableFuture<RaftReply> asked = replies.remove(id);
        if (asked != null) {
            asked.complete(reply);
        }
    }

    /** The core stops: nobody will be told more than this. */
    void abandon(String because) {
        List<CompletableFuture<Outcome>> open = List.copyOf(proposals.values());
        proposals.clear();
        open.forEach(proposal -> proposal.complete(new Outcome.Unknown(because)));
        List<CompletableFuture<RaftReply>> asked = List.copyOf(replies.values());
        replies.clear();
        asked.forEach(reply -> reply.complete(new RaftReply(500, "caused: " + because + ";")));
    }
}
