package dev.catamaran.server.web.internal;

import static java.util.Objects.requireNonNull;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.legacyraft.wire.BeatForm;
import dev.catamaran.legacyraft.wire.Bodies;
import dev.catamaran.legacyraft.wire.CommitForm;
import dev.catamaran.legacyraft.wire.DatumForm;
import dev.catamaran.legacyraft.wire.DatumSummary;
import dev.catamaran.legacyraft.wire.NamesForm;
import dev.catamaran.legacyraft.wire.PeerForm;
import dev.catamaran.legacyraft.wire.PublishForm;
import dev.catamaran.legacyraft.wire.WireLimits;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.server.limit.RequestMemoryLimiter;
import dev.catamaran.server.member.identity.SourceAddress;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.stack.legacy.DatumReads;
import dev.catamaran.server.stack.legacy.LegacyStack;
import dev.catamaran.server.stack.legacy.RaftReply;
import dev.catamaran.server.web.AsyncResponse;
import dev.catamaran.server.web.Responses;
import dev.catamaran.server.web.naming.ServiceController;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * The endpoints of the 1.x raft (spec: legacy-raft 1.1) and what our members ask of its leader.
 * Members only: the filter in front of it refuses strangers. Bodies are read whole up to {@link
 * WireLimits#MAX_BODY} and never by their declared encoding.
 */
@RestController
final class LegacyRaftController {

    private static final String BASE = "/nacos/v1/ns/raft";

    /** What 1.3 and 1.4 ask instead of a member that shows them no version (legacy-raft 6.1). */
    private static final String ASKED_OF_UNKNOWNS = "/nacos/v1/ns/operator/cluster/state";

    private static final String INTERNAL = "/catamaran/v1/internal/legacy";
    private static final String STOPPED = "caused: old raft protocol already stop;";

    /** What needs no name service to be understood. */
    private static final Pattern IP = Pattern.compile("[0-9A-Fa-f.:]{2,45}");

    /** Longest a caller may make this member wait. */
    private static final long MAX_BARRIER_MS = 10_000;

    private final LegacyStack stack;
    private final ServiceView view;
    private final RequestMemoryLimiter memory = RequestMemoryLimiter.ofThisHeap();

    LegacyRaftController(LegacyStack stack, ServiceView view) {
        this.view = view;
        this.stack = requireNonNull(stack, "stack is null");
    }

    /** The candidate comes as form body from 1.4 on, as query before; both are parameters. */
    @PostMapping(BASE + "/vote")
    CompletableFuture<ResponseEntity<String>> vote(
            @RequestParam("vote") String vote, HttpServletRequest request) {
        return decoded(
                PeerForm.decode(vote),
                candidate -> from(candidate, request, () -> stack.onVote(candidate)));
    }

    /** A member speaks for itself: what it says it is must fit where it calls from (9.2 S1). */
    private CompletableFuture<RaftReply> from(
            RaftPeer peer,
            HttpServletRequest request,
            Supplier<CompletableFuture<RaftReply>> then) {
        String source = source(request);
        // strangers are refused by the raft, as 1.x does it; nobody makes us look up their names
        return !stack.isMember(peer.ip()) || SourceAddress.mayBe(peer.ip(), source)
                ? then.get()
                : CompletableFuture.completedFuture(
                        new RaftReply(
                                403,
                                "caused: " + peer.ip() + " does not call from " + source + ";"));
    }

    private static String source(HttpServletRequest request) {
        return requireNonNull(request.getRemoteAddr(), "source is null");
    }

    @PostMapping(BASE + "/beat")
    CompletableFuture<ResponseEntity<String>> beat(HttpServletRequest request) throws IOException {
        return reading(
                request,
                body ->
                        decoded(
                                BeatForm.decode(body),
                                beat -> from(beat.peer(), request, () -> stack.onBeat(beat))));
    }

    @PostMapping(BASE + "/datum/commit")
    void commit(HttpServletRequest request, HttpServletResponse response) throws IOException {
        AsyncResponse.send(request, response, committed(request, CommitForm::decodePut));
    }

    @DeleteMapping(BASE + "/datum/commit")
    void commitDelete(HttpServletRequest request, HttpServletResponse response) throws IOException {
        AsyncResponse.send(request, response, committed(request, CommitForm::decodeDelete));
    }

    private CompletableFuture<ResponseEntity<String>> committed(
            HttpServletRequest request, Function<byte[], Decoded<CommitForm.Commit>> form)
            throws IOException {
        Function<CommitForm.Commit, CompletableFuture<RaftReply>> take =
                commit -> from(commit.source(), request, () -> stack.onCommit(commit));
        return reading(request, body -> decoded(form.apply(body), take));
    }

    @GetMapping({BASE + "/peer", ASKED_OF_UNKNOWNS})
    ResponseEntity<String> peer() {
        return raft(state -> PeerForm.encode(state.peer()));
    }

    @GetMapping(BASE + "/datum")
    ResponseEntity<String> datum(
            @RequestParam("keys") String keys,
            @RequestParam(name = DatumReads.VERSION, defaultValue = "0") long version) {
        Decoded<List<String>> wanted = DatumForm.decodeKeys(keys);
        if (wanted instanceof Decoded.Refused<List<String>> refused) {
            return text(400, "caused: " + refused.refusal() + ";");
        }
        ResponseEntity<String> answer =
                raft(
                        state -> {
                            List<Optional<Datum>> datums =
                                    wanted.orThrow().stream()
                                            .map(state.datumsAt(version)::get)
                                            .toList();
                            return DatumForm.encodeList(datums);
                        });
        return text(answer.getStatusCode().value(), String.valueOf(answer.getBody()));
    }

    @PostMapping(BASE + "/datum")
    CompletableFuture<ResponseEntity<String>> publish(HttpServletRequest request)
            throws IOException {
        return reading(
                request,
                body ->
                        decoded(
                                PublishForm.decode(body),
                                publish ->
                                        stack.onDatum(
                                                publish.key(),
                                                Optional.of(publish.value()),
                                                sender(request))));
    }

    @DeleteMapping(BASE + "/datum")
    CompletableFuture<ResponseEntity<String>> delete(
            @RequestParam("key") String key, HttpServletRequest request) {
        return decoded(
                DatumForm.decodeKey(key),
                decoded -> stack.onDatum(decoded, Optional.empty(), sender(request)));
    }

    /**
     * Where a datum first came from: a member of ours that passed it on says so in the query. (To
     * ask for parameters would read the body.)
     */
    private static String sender(HttpServletRequest request) {
        String first =
                UriComponentsBuilder.newInstance()
                        .query(request.getQueryString())
                        .build()
                        .getQueryParams()
                        .getFirst("sender");
        return first != null && IP.matcher(first).matches() ? first : source(request);
    }

    @GetMapping(BASE + "/state")
    ResponseEntity<String> state() {
        int services = stack.table().serviceCount();
        return raft(state -> PeerForm.encodeState(services, state.peers()));
    }

    @GetMapping(BASE + "/leader")
    ResponseEntity<String> leader() {
        return raft(state -> PeerForm.encodeLeader(state.leaderPeer()));
    }

    /** All members as this one last saw them, as consoles of 1.1 and 1.2 ask for them. */
    @GetMapping(ASKED_OF_UNKNOWNS + "s")
    ResponseEntity<String> peers(HttpServletRequest request) {
        Params params = new Params(request);
        int page = params.requiredInt("pageNo");
        int size = params.requiredInt("pageSize");
        String ip = params.text("keyword", "");
        return raft(state -> PeerForm.encodePage(state.peers(), ip, page, size));
    }

    /**
     * Real servers can read the file of the switches again, and no other one. Here nobody changes
     * files behind a member's back: what it holds of them is what it has written.
     */
    @PutMapping(BASE + "/datum/reload")
    ResponseEntity<String> reload(@RequestParam("key") String key) {
        boolean held =
                key.equals(LegacyKey.SWITCH_KEY)
                        && stack.state()
                                .flatMap(state -> state.held().datums().get(key))
                                .isPresent();
        return held
                ? text(200, "ok")
                : text(
                        500,
                        "caused: "
                                + key
                                + " is not read again while this member runs; stop it, change the"
                                + " file, start it;");
    }

    /** Real servers say this of every answer about datums, though none is zipped (1.2). */
    @ModelAttribute
    void addHeadersOf1x(HttpServletRequest request, HttpServletResponse response) {
        String path = request.getRequestURI();
        if (path.startsWith(BASE + "/datum") || path.equals(BASE + "/state")) {
            response.setHeader("Cache-Control", "no-cache");
            response.setHeader("Content-Encode", "gzip");
        }
    }

    @GetMapping(BASE + "/listeners")
    ResponseEntity<String> listeners() {
        return state(any -> "{\"listeners\":[\"com.alibaba.nacos.naming.domains.meta.\"]}");
    }

    /**
     * The names of services. A leader of the 1.x raft asks its voters so, without parameters, and
     * ours read what was deleted, too; anybody else is told what this member answers for.
     */
    @GetMapping("/nacos/v1/ns/service/names")
    ResponseEntity<String> names(HttpServletRequest request) {
        Optional<MemberState> raft =
                stack.state().filter(runs -> request.getParameterMap().isEmpty());
        return raft.isPresent()
                ? json(NamesForm.encode(raft.get().held()))
                : Responses.json(ServiceController.names(view.services(), new Params(request)));
    }

    /** A command of another member; this one should be the leader. */
    @PostMapping(INTERNAL + "/command")
    void command(HttpServletRequest request, HttpServletResponse response) throws IOException {
        AsyncResponse.send(
                request,
                response,
                reading(
                        request,
                        body ->
                                stack.onCommand(body, new Params(request).find("deadline"))
                                        .thenApply(LegacyRaftController::answer)));
    }

    @PostMapping(INTERNAL + "/probe")
    CompletableFuture<ResponseEntity<String>> probe(
            @RequestParam("leader") String leader, HttpServletRequest request) {
        return decoded(
                PeerForm.decode(leader), peer -> from(peer, request, () -> stack.onProbe(peer)));
    }

    /** The position this member has proved to be committed, as the leader. */
    @PostMapping(INTERNAL + "/barrier")
    CompletableFuture<ResponseEntity<String>> barrier(@RequestParam("timeoutMs") long timeoutMs) {
        long bounded = Math.max(1, Math.min(timeoutMs, MAX_BARRIER_MS));
        return stack.onBarrier(Duration.ofMillis(bounded)).thenApply(LegacyRaftController::answer);
    }

    /** The datums this member holds, in parts, for a leader that unites foreign files. */
    @GetMapping(INTERNAL + "/inventory")
    ResponseEntity<String> inventory(@RequestParam(defaultValue = "") String after) {
        return state(state -> DatumReads.part(state.held().datums(), after));
    }

    /** The datums of a version without their values. */
    @GetMapping(INTERNAL + "/summaries")
    ResponseEntity<String> summaries(@RequestParam(DatumReads.VERSION) long version) {
        return stack.state()
                .map(
                        state ->
                                text(
                                        200,
                                        DatumSummary.encode(
                                                state.datumsAt(version).values().stream()
                                                        .map(DatumSummary::of)
                                                        .toList())))
                .orElseGet(() -> text(500, STOPPED));
    }

    /** What only a member of the HTTP raft answers, as real servers do it. */
    private ResponseEntity<String> raft(Function<MemberState, String> answer) {
        return stack.hasLeft() ? text(500, STOPPED) : state(answer);
    }

    private ResponseEntity<String> state(Function<MemberState, String> answer) {
        return stack.state()
                .map(state -> json(answer.apply(state)))
                .orElseGet(() -> text(500, STOPPED));
    }

    private static <T> CompletableFuture<ResponseEntity<String>> decoded(
            Decoded<T> decoded, Function<T, CompletableFuture<RaftReply>> then) {
        if (decoded instanceof Decoded.Refused<T> refused) {
            boolean empty = refused.refusal().what().equals(CommitForm.EMPTY);
            return now(
                    empty
                            ? text(500, "caused: " + CommitForm.EMPTY + ";")
                            : text(400, "caused: " + refused.refusal() + ";"));
        }
        return then.apply(decoded.orThrow()).thenApply(LegacyRaftController::answer);
    }

    private static ResponseEntity<String> answer(RaftReply reply) {
        return reply.text().startsWith("{")
                ? Responses.json(reply.status(), reply.text())
                : text(reply.status(), reply.text());
    }

    /** Reads a body while there is room for it, until the answer is there. */
    private CompletableFuture<ResponseEntity<String>> reading(
            HttpServletRequest request,
            Function<byte[], CompletableFuture<ResponseEntity<String>>> then)
            throws IOException {
        RequestMemoryLimiter.Place place = memory.open(source(request));
        boolean goesOn = false;
        try {
            Optional<byte[]> body = body(request, place);
            if (body.isEmpty()) {
                return now(tooLarge());
            }
            Decoded<byte[]> plain = Decoded.of(() -> Bodies.plain(body.get(), place::take));
            if (plain instanceof Decoded.Refused<byte[]> refused) {
                return now(text(400, "caused: " + refused.refusal() + ";"));
            }
            place.take(Bodies.weight(plain.orThrow()));
            CompletableFuture<ResponseEntity<String>> answer = then.apply(plain.orThrow());
            goesOn = true;
            return answer.whenComplete((any, failure) -> place.close());
        } catch (RequestMemoryLimiter.Full e) {
            return now(text(503, "caused: " + e.getMessage() + ";"));
        } finally {
            if (!goesOn) {
                place.close();
            }
        }
    }

    private static Optional<byte[]> body(
            HttpServletRequest request, RequestMemoryLimiter.Place place) throws IOException {
        long length = request.getContentLengthLong();
        if (length > WireLimits.MAX_BODY) {
            return Optional.empty();
        }
        // one that does not say how long it is may have any length
        place.take(length < 0 ? WireLimits.MAX_BODY : length);
        try (InputStream stream = request.getInputStream()) {
            byte[] all = stream.readNBytes(WireLimits.MAX_BODY + 1);
            return all.length > WireLimits.MAX_BODY ? Optional.empty() : Optional.of(all);
        }
    }

    private static ResponseEntity<String> tooLarge() {
        return text(413, "caused: body is larger than " + WireLimits.MAX_BODY + " bytes;");
    }

    private static CompletableFuture<ResponseEntity<String>> now(ResponseEntity<String> answer) {
        return CompletableFuture.completedFuture(answer);
    }

    private static ResponseEntity<String> json(String body) {
        return Responses.json(200, body);
    }

    private static ResponseEntity<String> text(int status, String body) {
        return Responses.text(status, body);
    }
}
