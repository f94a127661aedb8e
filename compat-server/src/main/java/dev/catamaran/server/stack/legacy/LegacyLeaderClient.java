package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.wire.PublishForm;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.stack.GroupCommitQueue;
import dev.catamaran.server.stack.LeaderForwarder;
import dev.catamaran.server.stack.WriteDeadline;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the requests of this member to the leader of the legacy raft. */
final class LegacyLeaderClient {

    static final String COMMAND = "/catamaran/v1/internal/legacy/command";
    static final String BARRIER = "/catamaran/v1/internal/legacy/barrier";
    private static final String JSON = "application/json;charset=UTF-8";
    private static final byte[] NO_BODY = {};

    /** Longer than the leader itself waits for a majority. */
    private static final Duration COMMAND_TIMEOUT =
            LegacySettings.PUBLISH_TIMEOUT.plus(Duration.ofSeconds(2));

    /** A leader takes no command that is older: it needs the rest of the time for a majority. */
    private static final Duration UNDER_WAY = Duration.ofSeconds(2);

    /** Status for a command that has missed its deadline; the body is a reading of the clock. */
    private static final int LATE = 412;

    private final Map<String, WriteDeadline> deadlines = new ConcurrentHashMap<>();
    private final WriteDeadline.Check clock;
    private final LongSupplier nanoClock;
    private final MemberClient client;
    private final LeaderForwarder<byte[], CommandCodec.Result> forwarder;

    /** Wishes of others that the leader has not answered yet. */
    private final Set<PublishForm.Publish> passedOn = ConcurrentHashMap.newKeySet();

    LegacyLeaderClient(MemberClient client, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.clock = new WriteDeadline.Check(nanoClock);
        this.client = client;
        this.forwarder =
                new LeaderForwarder<>(
                        this::call,
                        order -> order.length,
                        because -> new CommandCodec.Result(new WriteResult.NotNow(because), 0),
                        nanoClock,
                        // not on the timer's thread: to send, a name may have to be looked up
                        time -> GroupCommitQueue.after(time, ForkJoinPool.commonPool()));
    }

    /** Never fails: every end is a result. */
    CompletableFuture<CommandCodec.Result> submit(
            String leader, RegistryCommand command, WriteOrigin origin) {
        return forwarder.send(leader, LegacyStack.GROUP, CommandCodec.encode(command, origin));
    }

    /** What this thread submits to that leader in {@code submits} goes in one call. */
    void together(String leader, Runnable submits) {
        forwarder.together(leader, LegacyStack.GROUP, submits);
    }

    /** Several orders in one call. */
    private CompletableFuture<List<CommandCodec.Result>> call(String leader, List<byte[]> orders) {
        if (orders.size() == 1) {
            return command(leader, orders.get(0))
                    .handle((answer, failure) -> List.of(result(leader, answer, failure)));
        }
        return command(leader, CommandCodec.join(orders))
                .handle(
                        (answer, failure) ->
                                answer != null && answer.status() == 200
                                        ? CommandCodec.decodeResults(answer.body(), orders.size())
                                        : LeaderForwarder.all(
                                                orders.size(), result(leader, answer, failure)));
    }

    /** A refusal that comes at once was for want of the leader's clock, which it has brought. */
    private CompletableFuture<MemberResponse> command(String leader, byte[] body) {
        long sentNanos = nanoClock.getAsLong();
        return once(leader, body)
                .thenCompose(
                        answer ->
                                answer.status() == LATE
                                                && nanoClock.getAsLong() - sentNanos
                                                        < UNDER_WAY.toNanos()
                                        ? once(leader, body)
                                        : CompletableFuture.completedFuture(answer));
    }

    private CompletableFuture<MemberResponse> once(String leader, byte[] body) {
        WriteDeadline deadline =
                deadlines.computeIfAbsent(leader, any -> new WriteDeadline(UNDER_WAY, nanoClock));
        String path =
                COMMAND + "?deadline=" + URLEncoder.encode(deadline.next(), StandardCharsets.UTF_8);
        return send("POST", leader, path, body, COMMAND_TIMEOUT)
                .thenApply(
                        answer -> {
                            if (answer.status() == LATE) {
                                deadline.heard(answer.text());
                            }
                            return answer;
                        });
    }

    /**
     * The other end of the line: takes commands unless their sender may have given them up.
     *
     * @param deadline empty from a member of an earlier release
     */
    CompletableFuture<RaftReply> inTime(
            Optional<String> deadline, Supplier<CompletableFuture<RaftReply>> take) {
        return deadline.map(clock::isInTime).orElse(true)
                ? take.get()
                : CompletableFuture.completedFuture(new RaftReply(LATE, clock.reading()));
    }

    private static CommandCodec.Result result(
            String leader, @Nullable MemberResponse answer, @Nullable Throwable failure) {
        if (answer != null && answer.status() == 200) {
            return CommandCodec.decodeResult(answer.body());
        }
        String what = "leader " + leader + " ";
        if (answer != null && answer.status() == LATE) {
            return new CommandCodec.Result(
                    new WriteResult.NotNow("the way to the " + what + "is too slow"), 0);
        }
        if (answer != null) {
            String text = what + "answered " + answer.status() + ": " + shorten(answer.text());
            // these are said before a command is looked at
            boolean unseen =
                    switch (answer.status()) {
                        case 400, 403, 404, 413, 501, 503 -> true;
                        default -> false;
                    };
            return new CommandCodec.Result(
                    unseen ? new WriteResult.NotNow(text) : new WriteResult.Unknown(text), 0);
        }
        boolean notSent = cause(failure) instanceof MemberClient.NotSentException;
        return new CommandCodec.Result(
                notSent
                        ? new WriteResult.NotNow(what + "cannot be reached: " + cause(failure))
                        : new WriteResult.Unknown(what + "did not answer: " + cause(failure)),
                0);
    }

    /** The leader's position, once it has proved that it leads. */
    CompletableFuture<Long> barrier(String leader, Duration timeout) {
        String path = BARRIER + "?timeoutMs=" + timeout.toMillis();
        return send("POST", leader, path, NO_BODY, timeout.plusSeconds(1))
                .thenApply(
                        answer -> {
                            if (answer.status() != 200) {
                                throw new IllegalStateException(
                                        "leader " + leader + ": " + shorten(answer.text()));
                            }
                            return Long.parseLong(answer.text().trim());
                        });
    }

    /**
     * Passes on a wish that somebody sent to this member. Members that take each other for the
     * leader would pass it round for ever: it is refused when it comes again (spec: legacy-raft
     * 1.1, no hop limit).
     *
     * @param sender IP address it first came from
     * @param real whether the leader is a real server
     */
    CompletableFuture<RaftReply> passOn(
            String leader, String key, Optional<String> value, String sender, boolean real) {
        PublishForm.Publish wish = new PublishForm.Publish(key, value.orElse(""));
        if (!passedOn.add(wish)) {
            return CompletableFuture.completedFuture(
                    new RaftReply(
                            500,
                            "caused: Raft put failed, key:"
                                    + key
                                    + ";caused: the same is on its way to "
                                    + leader
                                    + " already: it was sent twice at once, or the members do not"
                                    + " agree who leads. Try again;"));
        }
        return datum(leader, key, value, real, real ? "" : "sender=" + sender)
                .whenComplete((reply, failure) -> passedOn.remove(wish));
    }

    /** Gives a real server that leads a datum to store; it decodes bodies that nobody encoded. */
    CompletableFuture<RaftReply> datum(String leader, String key, Optional<String> value) {
        return datum(leader, key, value, true, "");
    }

    private CompletableFuture<RaftReply> datum(
            String leader, String key, Optional<String> value, boolean real, String query) {
        String path = RaftTransport.BASE + "/datum?" + query;
        CompletableFuture<MemberResponse> answer;
        if (value.isPresent()) {
            byte[] body = PublishForm.encode(new PublishForm.Publish(key, value.get()), real);
            answer = send("POST", leader, path, body, COMMAND_TIMEOUT);
        } else {
            String encoded = URLEncoder.encode(key, StandardCharsets.UTF_8);
            String delete = path + (query.isEmpty() ? "" : "&") + "key=" + encoded;
            answer = send("DELETE", leader, delete, NO_BODY, COMMAND_TIMEOUT);
        }
        return answer.handle(
                (reply, failure) ->
                        reply == null
                                ? new RaftReply(500, "leader failed, caused by: " + cause(failure))
                                : reply.status() == 200
                                        ? new RaftReply(200, "ok")
                                        : new RaftReply(
                                                500, "leader failed, caused by: " + reply.text()));
    }

    private CompletableFuture<MemberResponse> send(
            String method, String leader, String path, byte[] body, Duration timeout) {
        try {
            return client.send(method, leader, path, JSON, body, timeout);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static String shorten(String text) {
        return text.length() <= 300 ? text : text.substring(0, 300) + "…";
    }

    static @Nullable Throwable cause(@Nullable Throwable failure) {
        return failure instanceof CompletionException wrapped && wrapped.getCause() != null
                ? wrapped.getCause()
                : failure;
    }
}
