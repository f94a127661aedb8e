package dev.catamaran.server.stack.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.Tombstones;
import dev.catamaran.legacyraft.wire.WireLimits;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstanceListText;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Lists that grow larger than what travels to other members. */
class ValueSizeTest {

    private static final ServiceKey SERVICE = ServiceKey.of("public", "G", "orders");
    private static final String LIST = LegacyRecords.listKey(SERVICE);

    /** Percent signs travel as three bytes. */
    private static final int MOST_SIGNS = WireLimits.MAX_VALUE / 3;

    private static InstanceKey key(int i) {
        return new InstanceKey(SERVICE, "10.0.0." + i, 80, "DEFAULT");
    }

    private static InstanceRecord instance(int i, int signs) {
        Map<String, String> labels =
                IntStream.range(0, 4)
                        .boxed()
                        .collect(Collectors.toMap(n -> "n" + n, n -> "%".repeat(signs / 4)));
        return InstanceRecord.persistent(key(i), 1, true, labels);
    }

    private static ServiceBatches.Waiting put(int i, int signs) {
        return waiting(new RegistryCommand.PutInstance(instance(i, signs)));
    }

    private static ServiceBatches.Waiting remove(int i) {
        return waiting(new RegistryCommand.RemoveInstance(key(i)));
    }

    private static ServiceBatches.Waiting waiting(RegistryCommand command) {
        return new ServiceBatches.Waiting(
                command, new WriteOrigin(WriteOrigin.Kind.CLIENT, 0), new CompletableFuture<>());
    }

    private static Held holding(InstanceRecord... instances) {
        Datum list = new Datum(LIST, InstancesJson.encode(List.of(instances)), 1, Position.NONE);
        KeyMap<Datum> datums = KeyMap.<Datum>empty().with(LIST, list);
        return Held.EMPTY.at(Position.NONE, datums, Tombstones.NONE);
    }

    /** What becomes of commands that come together, by their place. */
    private static List<String> results(Held held, ServiceBatches.Waiting... commands) {
        ServiceBatches.Batch batch =
                ServiceBatches.plan(
                        held,
                        LegacyRecords.read(held, SERVICE).orThrow(),
                        InstanceListText.NONE,
                        false,
                        List.of(commands),
                        0);
        assertThat(ValueSize.refusal(held, batch.pieces())).isEmpty();
        List<String> results = new ArrayList<>();
        for (ServiceBatches.Waiting one : commands) {
            boolean refused =
                    one.result().isDone()
                            && one.result().join().result() instanceof WriteResult.Rejected;
            assertThat(batch.accepted().contains(one)).isNotEqualTo(refused);
            results.add(refused ? "refused" : "done");
        }
        return results;
    }

    @Test
    void onlyWhatMakesTheListTooLongIsRefused() {
        Held held = holding(instance(1, MOST_SIGNS / 2));

        assertThat(results(held, put(2, 10), put(3, MOST_SIGNS), put(4, 10), remove(9)))
                .containsExactly("done", "refused", "done", "done");
        assertThat(results(held, put(3, MOST_SIGNS))).containsExactly("refused");
        assertThat(results(held, remove(1), put(3, MOST_SIGNS / 2 + 9)))
                .containsExactly("done", "done");
    }

    /** Real servers take any, and homes may have been theirs. */
    @Test
    void aListThatIsTooLongAlreadyCanOnlyBeMadeShorter() {
        Held held =
                holding(instance(1, MOST_SIGNS), instance(2, MOST_SIGNS), instance(3, MOST_SIGNS));

        assertThat(results(held, put(4, 10))).containsExactly("refused");
        assertThat(results(held, remove(1))).containsExactly("done");
        assertThat(results(held, put(1, 10), put(4, 10)))
                .as("together they make it shorter")
                .containsExactly("done", "done");
    }
}
