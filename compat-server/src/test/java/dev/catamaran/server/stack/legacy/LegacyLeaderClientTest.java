package dev.catamaran.server.stack.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A line whose other end is itself, over a network that may hold a command up. */
class LegacyLeaderClientTest implements MemberClient {

    private long nanos;
    private Duration heldUp = Duration.ZERO;
    private int taken;
    private final LegacyLeaderClient leaderClient = new LegacyLeaderClient(this, () -> nanos);

    @Test
    void aCommandThatArrivesAfterItsSenderMayHaveGivenItUpIsNotTaken() {
        assertThat(submit()).isInstanceOf(WriteResult.Done.class);

        heldUp = Duration.ofSeconds(26);
        assertThat(submit()).isInstanceOf(WriteResult.NotNow.class);
        assertThat(taken).isEqualTo(1);

        heldUp = Duration.ofSeconds(1);
        assertThat(submit()).isInstanceOf(WriteResult.Done.class);
        assertThat(taken).isEqualTo(2);
    }

    private WriteResult submit() {
        RegistryCommand command = new RegistryCommand.RemoveService(ServiceKey.parse("orders"));
        return leaderClient
                .submit("10.0.0.1:8848", command, new WriteOrigin(WriteOrigin.Kind.CLIENT, 0))
                .join()
                .result();
    }

    @Override
    public CompletableFuture<MemberResponse> send(
            String method,
            String address,
            String path,
            String type,
            byte[] body,
            Duration timeout) {
        nanos += heldUp.toNanos();
        return leaderClient
                .inTime(LoopbackClient.deadline(path), this::take)
                .thenApply(
                        reply ->
                                new MemberResponse(
                                        reply.status(),
                                        reply.text().getBytes(StandardCharsets.UTF_8)));
    }

    private CompletableFuture<RaftReply> take() {
        taken++;
        return CompletableFuture.completedFuture(
                new RaftReply(
                        200,
                        CommandCodec.encode(new CommandCodec.Result(new WriteResult.Done(), 1))));
    }
}
