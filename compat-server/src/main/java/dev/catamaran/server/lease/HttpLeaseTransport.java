package dev.catamaran.server.lease;

import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** The lease route between members, as JSON over HTTP. */
public final class HttpLeaseTransport implements LeaseTransport {
    public static final String PATH = "/catamaran/v1/internal/leases";

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** A fetched page is large, and both members may be cold. */
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Escapes all but ASCII, so that half a surrogate pair from a Nacos server cannot fail a batch.
     */
    static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    private final MemberClient client;

    public HttpLeaseTransport(MemberClient client) {
        this.client = client;
    }

    @Override
    public CompletableFuture<LeaseBatch.Reply> send(String member, LeaseBatch batch) {
        Duration timeout = batch.fetchFrom() == LeaseBatch.NO_FETCH ? TIMEOUT : FETCH_TIMEOUT;
        return client.send(
                        "POST",
                        member,
                        PATH,
                        "application/json",
                        JSON.writeValueAsBytes(batch),
                        timeout)
                .handle(
                        (response, failure) ->
                                failure == null
                                        ? reply(member, response)
                                        : failed(member, failure));
    }

    private static LeaseBatch.Reply reply(String member, MemberResponse response) {
        if (response.status() == 403 || response.status() == 404) {
            throw new AbsentException(member + " takes no leases from this member");
        }
        if (response.status() != 200) {
            throw new IllegalStateException(
                    member + " answered " + response.status() + ": " + response.text());
        }
        return JSON.readValue(response.body(), LeaseBatch.Reply.class);
    }

    private static LeaseBatch.Reply failed(String member, Throwable failure) {
        throw MemberClient.isPortClosed(failure)
                ? new AbsentException("nothing listens at " + member)
                : new CompletionException(failure);
    }

    /**
     * Decodes a batch, has it taken, and encodes the reply.
     *
     * @throws JacksonException if the body is no batch
     */
    public static byte[] answer(byte[] body, Function<LeaseBatch, LeaseBatch.Reply> receiver) {
        return JSON.writeValueAsBytes(
                receiver.apply(JSON.readerFor(LeaseBatch.class).readValue(body)));
    }
}
