package dev.catamaran.server.stack.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.legacy.CommandCodec.Result;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandCodecTest {

    private static final WriteOrigin MIRROR = new WriteOrigin(WriteOrigin.Kind.MIRROR, 7, 3);
    private static final RegistryCommand COMMAND =
            new RegistryCommand.RemoveService(ServiceKey.of("public", "G", "orders"));

    @Test
    void oneOfSeveralThatCannotBeReadIsRefusedAlone() {
        byte[] good = CommandCodec.encode(COMMAND, MIRROR);
        byte[] all = CommandCodec.join(List.of(good, "{}".getBytes(StandardCharsets.UTF_8), good));

        assertThat(CommandCodec.isJoined(good)).isFalse();
        assertThat(CommandCodec.isJoined(all)).isTrue();
        List<Decoded<CommandCodec.Order>> orders = CommandCodec.decodeAll(all).orThrow();
        assertThat(orders).hasSize(3);
        assertThat(orders.get(1).refused()).isPresent();
        assertThat(orders.get(2).orThrow()).isEqualTo(new CommandCodec.Order(COMMAND, MIRROR));
    }

    @Test
    void answersAreInTheOrderOfWhatWasAskedOrNothingIsKnown() {
        Result done = new Result(new WriteResult.Done(), 5);
        Result not = new Result(new WriteResult.NotNow("no \"leader\""), 0);
        byte[] answer = CommandCodec.encode(List.of(done, not)).getBytes(StandardCharsets.UTF_8);

        assertThat(CommandCodec.decodeResults(answer, 2)).containsExactly(done, not);
        assertThat(CommandCodec.decodeResults(answer, 3))
                .hasSize(3)
                .allMatch(result -> result.result() instanceof WriteResult.Unknown);
    }
}
