package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.server.stack.GroupCommitQueue;
import dev.catamaran.server.stack.WriteOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Decodes and executes the commands that another member forwarded, and encodes the results. */
final class ForwardedCommandHandler {

    private final RaftLoop loop;
    private final LegacyWriteHandler writeHandler;
    private final BesideReal besideReal;

    ForwardedCommandHandler(RaftLoop loop, LegacyWriteHandler writeHandler, BesideReal besideReal) {
        this.loop = loop;
        this.writeHandler = writeHandler;
        this.besideReal = besideReal;
    }

    /** One order or several, in {@link CommandCodec}. */
    CompletableFuture<RaftReply> take(byte[] body) {
        if (!CommandCodec.isJoined(body)) {
            return carryOut(CommandCodec.decode(body))
                    .thenApply(result -> new RaftReply(200, CommandCodec.encode(result)));
        }
        Decoded<List<Decoded<CommandCodec.Order>>> orders = CommandCodec.decodeAll(body);
        if (orders instanceof Decoded.Refused<List<Decoded<CommandCodec.Order>>> refused) {
            return CompletableFuture.completedFuture(
                    new RaftReply(400, refused.refusal().toString()));
        }
        List<CompletableFuture<CommandCodec.Result>> results = new ArrayList<>();
        writeHandler.together(
                () -> orders.orThrow().forEach(order -> results.add(carryOut(order))));
        return GroupCommitQueue.allOf(results)
                .thenApply(all -> new RaftReply(200, CommandCodec.encode(all)));
    }

    private CompletableFuture<CommandCodec.Result> carryOut(Decoded<CommandCodec.Order> order) {
        return order instanceof Decoded.Refused<CommandCodec.Order> refused
                ? CompletableFuture.completedFuture(
                        CommandCodec.Result.rejected(refused.refusal().toString()))
                : carryOut(order.orThrow().command(), order.orThrow().origin());
    }

    private CompletableFuture<CommandCodec.Result> carryOut(
            RegistryCommand command, WriteOrigin origin) {
        return loop.state()
                .filter(MemberState::followsReal)
                .flatMap(MemberState::leader)
                .map(leader -> besideReal.write(leader, command, origin))
                .orElseGet(() -> writeHandler.submit(command, origin));
    }
}
