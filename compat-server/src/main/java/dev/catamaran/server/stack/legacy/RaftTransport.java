package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Beat;
import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.legacyraft.wire.BeatForm;
import dev.catamaran.legacyraft.wire.CommitForm;
import dev.catamaran.legacyraft.wire.NamesForm;
import dev.catamaran.legacyraft.wire.PeerForm;
import dev.catamaran.legacyraft.wire.RefusalText;
import dev.catamaran.legacyraft.wire.WireLimits;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the raft core's messages as Nacos 1.x HTTP calls, and turns responses into events. */
final class RaftTransport {

    private static final Logger LOG = LoggerFactory.getLogger(RaftTransport.class);

    static final String BASE = "/nacos/v1/ns/raft";

    /** What real servers have, too, by which a leader learns what its voters hold. */
    static final String NAMES = "/nacos/v1/ns/service/names";

    static final String PROBE = "/catamaran/v1/internal/legacy/probe";

    private static final String JSON = "application/json;charset=UTF-8";
    private static final String FORM = "application/x-www-form-urlencoded;charset=UTF-8";

    /** As 1.x: commits 5 s, all else 10 s. */
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A new leader has 10 s for reading its voters, values included. */
    private static final Duration CATALOG_TIMEOUT = Duration.ofSeconds(3);

    private static final byte[] NO_BODY = {};

    /**
     * Fetches under way to one member. A new leader asks for all keys at once: they would take
     * every connection, and beats and commits would fail while they wait for one.
     */
    private static final int MAX_FETCHES = 16;

    private final MemberClient client;
    private final DatumReads reads;
    private final FirstStartReads firstStart;
    private final Supplier<Held> held;
    private final Consumer<Event> events;

    /** By member, the fetches that no other one waits for. Loop thread only. */
    private final Map<String, Deque<CompletableFuture<?>>> fetches = new HashMap<>();

    /** Inventories that are being read. */
    private final Set<Effect.FetchInventory> inventories = ConcurrentHashMap.newKeySet();

    /** By member, why its inventory did not come the last time. */
    private final Map<String, String> inventoryFailures = new ConcurrentHashMap<>();

    /** The last beat and its body: it goes to all members alike. Loop thread only. */
    private @Nullable Beat lastBeat;

    private byte[] lastBody = NO_BODY;

    /** The last commit and its body: followers that keep up are sent the same. Loop thread only. */
    private @Nullable SentCommit lastCommit;

    private byte[] lastCommitBody = NO_BODY;

    RaftTransport(MemberClient client, Consumer<Event> events) {
        this(client, events, () -> Held.EMPTY);
    }

    /** A transport that asks for no value of a first version that {@code held} has already. */
    RaftTransport(MemberClient client, Consumer<Event> events, Supplier<Held> held) {
        this.client = client;
        this.reads = new DatumReads(client);
        this.firstStart = new FirstStartReads(client, reads);
        this.held = held;
        this.events = events;
    }

    /** Sends what there is to send; false if the effect is no message. */
    boolean send(Effect effect) {
        if (!isFirstStart(held.get())) {
            firstStart.forget();
        }
        if (effect instanceof Effect.SendVote vote) {
            vote(vote);
        } else if (effect instanceof Effect.SendBeat beat) {
            beat(beat);
        } else if (effect instanceof Effect.SendProbe probe) {
            probe(probe);
        } else if (effect instanceof Effect.SendCommit commit) {
            commit(commit);
        } else if (effect instanceof Effect.Fetch fetch) {
            fetch(fetch);
        } else if (effect instanceof Effect.FetchInventory inventory) {
            inventory(inventory);
        } else if (effect instanceof Effect.AskServices ask) {
            services(ask);
        } else {
            return false;
        }
        return true;
    }

    private void vote(Effect.SendVote vote) {
        ask(
                vote.member(),
                // in the query: Nacos 1.4.6 drops the form of a POST (spec: legacy-raft 8)
                BASE + "/vote?" + parameter("vote", vote.candidate()),
                NO_BODY,
                peer -> new Event.VoteAnswered(vote.member(), peer));
    }

    private void probe(Effect.SendProbe probe) {
        ask(
                probe.member(),
                PROBE,
                parameter("leader", probe.leader()).getBytes(StandardCharsets.UTF_8),
                peer -> new Event.ProbeAnswered(probe.member(), probe.round(), peer));
    }

    private static String parameter(String name, RaftPeer self) {
        return name + "=" + URLEncoder.encode(PeerForm.encode(self), StandardCharsets.UTF_8);
    }

    /** A question that a member answers with itself; no answer is no event. */
    private void ask(String member, String path, byte[] form, Function<RaftPeer, Event> answered) {
        call("POST", member, path, FORM, form, TIMEOUT)
                .thenAccept(answer -> peer(answer).map(answered).ifPresent(events));
    }

    private void beat(Effect.SendBeat beat) {
        if (lastBeat == null || !lastBeat.equals(beat.beat())) {
            lastBeat = beat.beat();
            lastBody = BeatForm.encode(beat.beat());
        }
        call("POST", beat.member(), BASE + "/beat", JSON, lastBody, TIMEOUT)
                .whenComplete(
                        (answer, failure) ->
                                events.accept(
                                        peer(answer)
                                                .<Event>map(
                                                        peer ->
                                                                new Event.BeatAnswered(
                                                                        beat.member(),
                                                                        beat.round(),
                                                                        peer))
                                                .or(() -> refused(beat.member(), answer))
                                                .orElseGet(
                                                        () ->
                                                                new Event.BeatFailed(
                                                                        beat.member(),
                                                                        beat.round()))));
    }

    private void commit(Effect.SendCommit commit) {
        boolean put = commit.change() instanceof Change.Put;
        byte[] body = body(commit);
        call(
                        put ? "POST" : "DELETE",
                        commit.member(),
                        BASE + "/datum/commit",
                        JSON,
                        body,
                        COMMIT_TIMEOUT)
                .whenComplete(
                        (answer, failure) ->
                                events.accept(
                                        answer == null
                                                ? new Event.CommitFailed(
                                                        commit.member(), commit.last())
                                                : new Event.CommitAnswered(
                                                        commit.member(),
                                                        commit.last(),
                                                        answer.status() == 200)));
    }

    private byte[] body(Effect.SendCommit commit) {
        SentCommit sent = new SentCommit(commit.source(), commit.change(), commit.more());
        if (!sent.isAs(lastCommit)) {
            lastCommit = sent;
            lastCommitBody = CommitForm.encode(commit.source(), commit.change(), commit.more());
        }
        return lastCommitBody;
    }

    /** What a commit tells; whose changes are the very same needs no look at their long texts. */
    private record SentCommit(RaftPeer source, Change change, List<Change> more) {
        private boolean isAs(@Nullable SentCommit other) {
            if (other == null
                    || change != other.change
                    || more.size() != other.more.size()
                    || !source.equals(other.source)) {
                return false;
            }
            for (int i = 0; i < more.size(); i++) {
                if (more.get(i) != other.more.get(i)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** One that waits fails with the one before it: the core asks for all again then. */
    private void fetch(Effect.Fetch fetch) {
        Deque<CompletableFuture<?>> open =
                fetches.computeIfAbsent(fetch.member(), any -> new ArrayDeque<>());
        open.removeIf(CompletableFuture::isDone);
        CompletableFuture<?> turn =
                open.size() < MAX_FETCHES ? CompletableFuture.completedFuture(true) : open.remove();
        Held own = held.get();
        CompletableFuture<List<Datum>> read =
                isFirstStart(own) && !fetch.version().equals(Position.NONE)
                        ? firstStart.fetch(fetch, own.datums())
                        : turn.thenCompose(
                                any -> reads.ofKeys(fetch.member(), fetch.keys(), fetch.version()));
        open.add(read);
        read.whenComplete(
                (datums, failure) ->
                        events.accept(
                                failure == null
                                        ? new Event.Fetched(fetch.fetchId(), datums)
                                        : new Event.FetchFailed(fetch.fetchId())));
    }

    /**
     * A leader asks every second until it has one, and a large one takes longer. Were each question
     * sent, they would slow each other down until all of them time out.
     */
    private void inventory(Effect.FetchInventory wanted) {
        if (!inventories.add(wanted)) {
            return;
        }
        String member = wanted.member();
        Runnable comes = () -> events.accept(new Event.InventoryComes(member, wanted.ballot()));
        Held own = held.get();
        (isFirstStart(own)
                        ? firstStart.inventory(member, own.datums(), comes)
                        : reads.all(member, comes))
                .whenComplete(
                        (datums, failure) -> {
                            inventories.remove(wanted);
                            tell(member, failure);
                            events.accept(
                                    failure == null
                                            ? new Event.InventoryArrived(
                                                    member, wanted.ballot(), datums)
                                            : new Event.InventoryFailed(member, wanted.ballot()));
                        });
    }

    private static boolean isFirstStart(Held own) {
        return own.position().index() == 0 && own.datums().size() > 0;
    }

    /** The core asks again and again; why that is in vain is said once. */
    private void tell(String member, @Nullable Throwable failure) {
        if (failure == null) {
            inventoryFailures.remove(member);
            return;
        }
        String because = String.valueOf(failure.getCause() == null ? failure : failure.getCause());
        if (!because.equals(inventoryFailures.put(member, because))) {
            LOG.warn(
                    "inventory-failed member={} because=\"{}\" advice=it is asked again. Writes"
                        + " wait for as long as a Catamaran member answers beats but does not give"
                        + " its files: see its log, and whether it plans with this member",
                    member,
                    because);
        }
    }

    /** No answer is no event: who asked asks again. */
    private void services(Effect.AskServices ask) {
        call("GET", ask.member(), NAMES, JSON, NO_BODY, TIMEOUT)
                .thenAccept(
                        answer -> {
                            if (answer.status() == 200) {
                                NamesForm.decode(answer.body())
                                        .value()
                                        .ifPresent(names -> told(ask.member(), names));
                            }
                        });
    }

    /**
     * Real servers name services without groups, and a key cannot be asked for without its group.
     */
    private void told(String member, NamesForm.Names names) {
        CompletableFuture<NamesForm.Names> all = CompletableFuture.completedFuture(names);
        for (String namespace :
                names.ungrouped().stream().map(ServiceKey::namespace).distinct().toList()) {
            all = all.thenCombine(catalog(member, namespace), NamesForm.Names::with);
        }
        all.thenAccept(found -> events.accept(found.toldBy(member)));
    }

    /** Empty if it is not told: it may need a login, and somebody has to lead all the same. */
    private CompletableFuture<List<ServiceKey>> catalog(String member, String namespace) {
        String path = ServiceNames.catalogPage(namespace, WireLimits.MAX_KEYS, 1);
        return call("GET", member, path, JSON, NO_BODY, CATALOG_TIMEOUT)
                .thenApply(answer -> NamesForm.decodeCatalog(namespace, answer.body()).orThrow())
                .exceptionally(failure -> List.of());
    }

    private CompletableFuture<MemberResponse> call(
            String method, String member, String path, String type, byte[] body, Duration wait) {
        try {
            return client.send(method, member, path, type, body, wait);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A refusal with a peer as its body still tells what the other side has pledged. */
    private static Optional<RaftPeer> peer(@Nullable MemberResponse answer) {
        if (answer == null || (answer.status() != 200 && answer.status() != 400)) {
            return Optional.empty();
        }
        return PeerForm.decode(answer.text()).value();
    }

    /** A real server that has campaigned is in a higher term, and says so. */
    private static Optional<Event> refused(String member, @Nullable MemberResponse answer) {
        OptionalLong term =
                answer == null || answer.status() != 400
                        ? OptionalLong.empty()
                        : RefusalText.beatToTerm(answer.text());
        return term.isPresent()
                ? Optional.of(new Event.BeatRefused(member, term.getAsLong()))
                : Optional.empty();
    }
}
