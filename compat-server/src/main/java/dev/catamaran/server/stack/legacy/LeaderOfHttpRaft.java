package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.wire.DatumForm;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A real server that leads the HTTP raft of 1.x (spec: legacy-raft 1.1). */
final class LeaderOfHttpRaft implements RealLeader {

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    private final MemberClient client;
    private final LegacyLeaderClient leaderClient;

    LeaderOfHttpRaft(MemberClient client, LegacyLeaderClient leaderClient) {
        this.client = client;
        this.leaderClient = leaderClient;
    }

    @Override
    public CompletableFuture<List<Datum>> read(String leader, List<String> keys) {
        String path = RaftTransport.BASE + "/datum?" + DatumForm.encodeKeys(keys);
        return client.send("GET", leader, path, "", new byte[0], READ_TIMEOUT)
                .thenApply(
                        answer -> {
                            if (answer.status() != 200) {
                                throw new IllegalStateException(
                                        "status " + answer.status() + ": " + answer.text());
                            }
                            return DatumForm.decodeList(answer.body()).orThrow();
                        });
    }

    /** One that answers an error may have stored the value (spec: legacy-raft 4.1). */
    @Override
    public CompletableFuture<WriteResult> write(
            String leader, WritePlan.Piece piece, WriteOrigin origin) {
        return leaderClient
                .datum(leader, piece.key(), piece.value())
                .thenApply(
                        reply ->
                                reply.status() == 200
                                        ? new WriteResult.Done()
                                        : new WriteResult.Unknown(reply.text()));
    }
}
