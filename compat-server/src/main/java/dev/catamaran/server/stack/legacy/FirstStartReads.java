package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.wire.DatumSummary;
import dev.catamaran.server.member.MemberClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Reads another member's datums at the first start, taking from this member's own files every value
 * that is equal. A member that gives no summaries, as older versions do not, is read in full.
 * Called on the loop thread.
 */
final class FirstStartReads {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Keys that travel in one URL. */
    private static final int BATCH = 50;

    /** The leader's log names this many records that differ although they are of one age. */
    private static final int NAMED_CONFLICTS = 10;

    private final MemberClient client;
    private final DatumReads reads;

    /** Those of the version that this member is catching up with. */
    private Optional<Cached> cached = Optional.empty();

    private record Cached(
            Position version, CompletableFuture<Optional<Map<String, DatumSummary>>> summaries) {}

    FirstStartReads(MemberClient client, DatumReads reads) {
        this.client = client;
        this.reads = reads;
    }

    /**
     * Of a member's datums, at least all those that {@code own} lacks or has an older version of.
     */
    CompletableFuture<List<Datum>> inventory(String member, KeyMap<Datum> own, Runnable comes) {
        return summaries(member, Position.NONE)
                .thenComposeAsync(
                        theirs -> {
                            Optional<List<String>> wanted = theirs.map(all -> wanted(all, own));
                            if (wanted.isEmpty() || wanted.get().size() > theirs.get().size() / 2) {
                                return reads.all(member, comes);
                            }
                            List<Datum> datums = new ArrayList<>();
                            CompletableFuture<Void> read = CompletableFuture.completedFuture(null);
                            for (int from = 0; from < wanted.get().size(); from += BATCH) {
                                List<String> keys =
                                        wanted.get()
                                                .subList(
                                                        from,
                                                        Math.min(
                                                                from + BATCH, wanted.get().size()));
                                read =
                                        read.thenCompose(
                                                        before ->
                                                                reads.ofKeys(
                                                                        member,
                                                                        keys,
                                                                        Position.NONE))
                                                .thenAccept(
                                                        part -> {
                                                            if (part.size() != keys.size()) {
                                                                throw new IllegalStateException(
                                                                        member
                                                                                + " lacks datums"
                                                                                + " that it has"
                                                                                + " named");
                                                            }
                                                            datums.addAll(part);
                                                            comes.run();
                                                        });
                            }
                            return read.thenApply(all -> datums);
                        });
    }

    private static List<String> wanted(Map<String, DatumSummary> theirs, KeyMap<Datum> own) {
        List<String> wanted = new ArrayList<>();
        int conflicts = 0;
        for (DatumSummary summary : theirs.values()) {
            Optional<Datum> held = own.get(summary.key());
            int age = held.map(summary::compareAge).orElse(1);
            if (age > 0) {
                wanted.add(summary.key());
            } else if (age == 0
                    && conflicts < NAMED_CONFLICTS
                    && summary.completedBy(held.get()).isEmpty()) {
                wanted.add(summary.key());
                conflicts++;
            }
        }
        return wanted;
    }

    /** The datums of a fetch. */
    CompletableFuture<List<Datum>> fetch(Effect.Fetch fetch, KeyMap<Datum> own) {
        if (cached.filter(known -> known.version().equals(fetch.version())).isEmpty()) {
            cached =
                    Optional.of(
                            new Cached(
                                    fetch.version(), summaries(fetch.member(), fetch.version())));
        }
        return cached.get()
                .summaries()
                .thenCompose(
                        theirs -> {
                            List<Datum> datums = new ArrayList<>();
                            List<String> differing = new ArrayList<>();
                            for (String key : fetch.keys()) {
                                theirs.map(all -> all.get(key))
                                        .flatMap(
                                                summary ->
                                                        own.get(key).flatMap(summary::completedBy))
                                        .ifPresentOrElse(datums::add, () -> differing.add(key));
                            }
                            return differing.isEmpty()
                                    ? CompletableFuture.completedFuture(datums)
                                    : reads.ofKeys(fetch.member(), differing, fetch.version())
                                            .thenApply(
                                                    sent ->
                                                            Stream.concat(
                                                                            datums.stream(),
                                                                            sent.stream())
                                                                    .toList());
                        });
    }

    /** Releases the summaries once this member has a version. */
    void forget() {
        cached = Optional.empty();
    }

    private CompletableFuture<Optional<Map<String, DatumSummary>>> summaries(
            String member, Position version) {
        String path = DatumReads.SUMMARIES + "?" + DatumReads.VERSION + "=" + version.packed();
        return client.send("GET", member, path, "text/plain", new byte[0], TIMEOUT)
                .handleAsync(
                        (answer, failure) ->
                                failure == null && answer.status() == 200
                                        ? DatumSummary.decode(answer.text()).value()
                                        : Optional.empty());
    }
}
