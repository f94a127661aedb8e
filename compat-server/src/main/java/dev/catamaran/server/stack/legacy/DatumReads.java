package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.wire.DatumForm;
import dev.catamaran.legacyraft.wire.WireLimits;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.member.MemberClient.TooLongException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Reads many datums of a member. One answer is bounded and a registry is not: what does not fit is
 * asked for in parts, and all of it or nothing is given back, since whoever unites the copies of
 * several members takes what is not there for deleted.
 */
public final class DatumReads {

    /** Parameter of {@code GET /datum} that only members of ours send: a packed position. */
    public static final String VERSION = "catamaranVersion";

    static final String INVENTORY = "/catamaran/v1/internal/legacy/inventory";
    static final String SUMMARIES = "/catamaran/v1/internal/legacy/summaries";

    private static final String DATUM = RaftTransport.BASE + "/datum?";

    /**
     * Characters after which a part of an inventory ends. It is parsed on a thread of the client,
     * where answers to beats wait behind it, and its tree should be gone by the next collection.
     */
    private static final int PART = 256 << 10;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final MemberClient client;

    DatumReads(MemberClient client) {
        this.client = requireNonNull(client, "client is null");
    }

    /**
     * The datums of these keys that the member has.
     *
     * @param version of which they are wanted; {@link Position#NONE} for what it holds now
     */
    CompletableFuture<List<Datum>> ofKeys(String member, List<String> keys, Position version) {
        String of = version.equals(Position.NONE) ? "" : "&" + VERSION + "=" + version.packed();
        return get(member, DATUM + DatumForm.encodeKeys(keys) + of)
                .handle(
                        (datums, failure) ->
                                keys.size() > 1 && isTooLong(failure)
                                        ? inHalves(member, keys, version)
                                        : failure == null
                                                ? CompletableFuture.completedFuture(datums)
                                                : CompletableFuture.<List<Datum>>failedFuture(
                                                        failure))
                .thenCompose(next -> next);
    }

    private CompletableFuture<List<Datum>> inHalves(
            String member, List<String> keys, Position version) {
        int half = keys.size() / 2;
        return ofKeys(member, keys.subList(0, half), version)
                .thenCompose(
                        first ->
                                ofKeys(member, keys.subList(half, keys.size()), version)
                                        .thenApply(second -> joined(first, second)));
    }

    private static boolean isTooLong(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof TooLongException;
    }

    /**
     * All datums that a member of ours has.
     *
     * @param comes is told of each part
     */
    CompletableFuture<List<Datum>> all(String member, Runnable comes) {
        return after(member, "", new ArrayList<>(), comes);
    }

    /** Adds to {@code before}, which nobody else has until the last part has come. */
    private CompletableFuture<List<Datum>> after(
            String member, String last, List<Datum> before, Runnable comes) {
        String query = "?after=" + URLEncoder.encode(last, StandardCharsets.UTF_8);
        return get(member, INVENTORY + query)
                .thenCompose(
                        part -> {
                            if (part.isEmpty()) {
                                return CompletableFuture.completedFuture(before);
                            }
                            if (before.size() + part.size() > WireLimits.MAX_KEYS) {
                                return failed(
                                        member
                                                + " tells more than "
                                                + WireLimits.MAX_KEYS
                                                + " keys");
                            }
                            String next = part.get(part.size() - 1).key();
                            before.addAll(part);
                            comes.run();
                            return next.compareTo(last) > 0
                                    ? after(member, next, before, comes)
                                    : failed(member + " goes on after " + last + " with " + next);
                        });
    }

    /**
     * The part of an inventory that follows a key, as {@link #all} asks for it.
     *
     * @param after key of the last datum that the asker has; empty at first
     */
    public static String part(KeyMap<Datum> datums, String after) {
        List<Optional<Datum>> part = new ArrayList<>();
        long length = 0;
        for (Datum datum : datums.values()) {
            if (datum.key().compareTo(after) > 0) {
                part.add(Optional.of(datum));
                length += datum.value().length();
                if (length > PART) {
                    break;
                }
            }
        }
        return DatumForm.encodeList(part);
    }

    private CompletableFuture<List<Datum>> get(String member, String path) {
        CompletableFuture<MemberResponse> call;
        try {
            call = client.send("GET", member, path, "application/json", new byte[0], TIMEOUT);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
        return call.thenCompose(
                answer ->
                        answer.status() != 200
                                ? failed(member + " answered with status " + answer.status())
                                : DatumForm.decodeList(answer.body())
                                        .value()
                                        .map(CompletableFuture::completedFuture)
                                        .orElseGet(() -> failed(member + " sent no datums")));
    }

    private static CompletableFuture<List<Datum>> failed(String because) {
        return CompletableFuture.failedFuture(new IOException(because));
    }

    private static List<Datum> joined(List<Datum> one, List<Datum> other) {
        List<Datum> all = new ArrayList<>(one);
        all.addAll(other);
        return all;
    }
}
