package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.legacyraft.wire.BeatForm;
import dev.catamaran.legacyraft.wire.CommitForm;
import dev.catamaran.legacyraft.wire.DatumForm;
import dev.catamaran.legacyraft.wire.DatumSummary;
import dev.catamaran.legacyraft.wire.NamesForm;
import dev.catamaran.legacyraft.wire.PeerForm;
import dev.catamaran.legacyraft.wire.WireLimits;
import dev.catamaran.server.member.MemberClient;
import java.net.ConnectException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Calls between stacks of one JVM, through the real wire forms. */
final class LoopbackClient implements MemberClient {

    private final String from;
    private final Map<String, LegacyStack> stacks;
    private final Set<String> cutOff;

    LoopbackClient(String from, Map<String, LegacyStack> stacks, Set<String> cutOff) {
        this.from = from;
        this.stacks = stacks;
        this.cutOff = cutOff;
    }

    static Set<String> nobodyCutOff() {
        return ConcurrentHashMap.newKeySet();
    }

    @Override
    public CompletableFuture<MemberResponse> send(
            String method,
            String address,
            String pathAndQuery,
            String contentType,
            byte[] body,
            Duration timeout) {
        LegacyStack stack = stacks.get(address);
        if (stack == null || cutOff.contains(from) != cutOff.contains(address)) {
            return CompletableFuture.failedFuture(
                    new NotSentException("refused", new ConnectException(address)));
        }
        if (body.length > WireLimits.MAX_BODY) {
            return CompletableFuture.completedFuture(new MemberResponse(413, new byte[0]));
        }
        return answer(stack, method, pathAndQuery, body)
                .thenApply(
                        reply ->
                                new MemberResponse(
                                        reply.status(),
                                        reply.text().getBytes(StandardCharsets.UTF_8)));
    }

    private static CompletableFuture<RaftReply> answer(
            LegacyStack stack, String method, String pathAndQuery, byte[] body) {
        String[] parts = pathAndQuery.split("[?]", 2);
        String path = parts[0].substring(parts[0].lastIndexOf('/') + 1);
        return switch (path) {
            case "vote" -> stack.onVote(peer("vote=", parts[1].getBytes(StandardCharsets.UTF_8)));
            case "probe" -> stack.onProbe(peer("leader=", body));
            case "beat" -> stack.onBeat(BeatForm.decode(body).orThrow());
            case "commit" ->
                    stack.onCommit(
                            (method.equals("POST")
                                            ? CommitForm.decodePut(body)
                                            : CommitForm.decodeDelete(body))
                                    .orThrow());
            case "datum" -> {
                String[] query = parts[1].split("&" + DatumReads.VERSION + "=", -1);
                String keys = decode(query[0].substring("keys=".length()));
                long version = query.length == 1 ? 0 : Long.parseLong(query[1]);
                List<Optional<Datum>> datums =
                        DatumForm.decodeKeys(keys).orThrow().stream()
                                .map(stack.state().orElseThrow().datumsAt(version)::get)
                                .toList();
                yield CompletableFuture.completedFuture(
                        new RaftReply(200, DatumForm.encodeList(datums)));
            }
            case "inventory" ->
                    CompletableFuture.completedFuture(
                            new RaftReply(
                                    200,
                                    DatumReads.part(
                                            stack.state().orElseThrow().held().datums(),
                                            decode(parts[1].substring("after=".length())))));
            case "summaries" ->
                    CompletableFuture.completedFuture(
                            new RaftReply(
                                    200,
                                    DatumSummary.encode(
                                            stack
                                                    .state()
                                                    .orElseThrow()
                                                    .datumsAt(
                                                            Long.parseLong(
                                                                    parts[1].substring(
                                                                            DatumReads.VERSION
                                                                                            .length()
                                                                                    + 1)))
                                                    .values()
                                                    .stream()
                                                    .map(DatumSummary::of)
                                                    .toList())));
            case "names" ->
                    CompletableFuture.completedFuture(
                            new RaftReply(
                                    200, NamesForm.encode(stack.state().orElseThrow().held())));
            case "leader" ->
                    CompletableFuture.completedFuture(
                            new RaftReply(
                                    200,
                                    PeerForm.encodeLeader(
                                            stack.state().orElseThrow().leaderPeer())));
            case "command" -> stack.onCommand(body, deadline(pathAndQuery));
            case "barrier" -> stack.onBarrier(Duration.ofSeconds(3));
            default -> CompletableFuture.completedFuture(new RaftReply(501, "no such api"));
        };
    }

    private static RaftPeer peer(String field, byte[] form) {
        return PeerForm.decode(
                        decode(new String(form, StandardCharsets.UTF_8).substring(field.length())))
                .orThrow();
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    static Optional<String> deadline(String pathAndQuery) {
        return Optional.of(decode(pathAndQuery.split("deadline=", 2)[1]));
    }
}
