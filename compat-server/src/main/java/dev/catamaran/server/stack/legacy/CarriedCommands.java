package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.server.stack.Convoy;
import dev.catamaran.server.stack.WriteOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads the commands that another member carried here, and answers what came of them. */
final class CarriedCommands {

    private final RaftLoop loop;
    private final LeaderDesk desk;
    private final BesideReal besideReal;

    CarriedCommands(RaftLoop loop, LeaderDesk desk, BesideReal besideReal) {
        this.loop = loop;
        this.desk = desk;
        this.besideReal = besideReal;
    }

    /** One order or several, in {@link CommandForm}. */
    CompletableFuture<RaftReply> take(byte[] body) {
        if (!CommandForm.isJoined(body)) {
            return carryOut(CommandForm.decode(body))
                    .thenApply(result -> new RaftReply(200, CommandForm.encode(result)));
        }
        Decoded<List<Decoded<CommandForm.Order>>> orders = CommandForm.decodeAll(body);
        if (orders instanceof Decoded.Refused<List<Decoded<CommandForm.Order>>> refused) {
            return CompletableFuture.completedFuture(
                    new RaftReply(400, refused.refusal().toString()));
        }
        List<CompletableFuture<CommandForm.Result>> results = new ArrayList<>();
        desk.together(() -> orders.orThrow().forEach(order -> results.add(carryOut(order))));
        return Convoy.allOf(results).thenApply(all -> new RaftReply(200, CommandForm.encode(all)));
    }

    private CompletableFuture<CommandForm.Result> carryOut(Decoded<CommandForm.Order> order) {
        return order instanceof Decoded.Refused<CommandForm.Order> refused
                ? CompletableFuture.completedFuture(
                        CommandForm.Result.rejected(refused.refusal().toString()))
                : carryOut(order.orThrow().command(), order.orThrow().origin());
    }

    private CompletableFuture<CommandForm.Result> carryOut(
            RegistryCommand command, WriteOrigin origin) {
        return loop.state()
                .filter(MemberState::followsReal)
                .flatMap(MemberState::leader)
                .map(leader -> besideReal.write(leader, command, origin))
                .orElseGet(() -> desk.submit(command, origin));
    }
}
