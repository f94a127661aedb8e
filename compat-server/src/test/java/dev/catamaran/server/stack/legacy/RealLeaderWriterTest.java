package dev.catamaran.server.stack.legacy;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.transition.ManualWatch;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A client that has given up writes again elsewhere: its old write must not come after that. */
class RealLeaderWriterTest {

    private static final String LEADER = "10.0.0.9:8848";
    private static final ServiceKey ORDERS = ServiceKey.parse("orders");

    private final Map<String, Datum> stored = new HashMap<>();
    private final CompletableFuture<Void> answers = new CompletableFuture<>();
    private long nowNanos;
    private Duration eachWrite = Duration.ZERO;
    private final RealLeaderWriter writer =
            new RealLeaderWriter(
                    () -> Optional.of(LEADER),
                    new Leader(),
                    new ManualWatch(UpgradeState.START),
                    () -> nowNanos);

    @Test
    void whatHasWaitedTooLongIsGivenBackUnwritten() {
        CompletableFuture<WriteResult> beingRead = register("10.0.0.1");
        CompletableFuture<WriteResult> queued = register("10.0.0.2");
        nowNanos += Duration.ofSeconds(6).toNanos();
        CompletableFuture<WriteResult> fresh = register("10.0.0.3");

        answers.complete(null);

        assertThat(List.of(beingRead.join(), queued.join()))
                .hasOnlyElementsOfType(WriteResult.NotNow.class);
        assertThat(fresh.join()).isEqualTo(new WriteResult.Done());
        assertThat(stored.values().stream().map(Datum::value).toList().toString())
                .contains("10.0.0.3")
                .doesNotContain("10.0.0.1", "10.0.0.2");
    }

    @Test
    void whatIsHalfWrittenWhenTheTimeIsUpStaysSoAndIsUnknown() {
        answers.complete(null);
        eachWrite = Duration.ofSeconds(6);

        assertThat(register("10.0.0.1").join()).isInstanceOf(WriteResult.Unknown.class);
        assertThat(stored).containsOnlyKeys(LegacyRecords.metaKey(ORDERS));
    }

    @Test
    void whatWasSentInTimeIsDoneHoweverLateItEnds() {
        answers.complete(null);
        eachWrite = Duration.ofSeconds(4);

        assertThat(register("10.0.0.1").join()).isEqualTo(new WriteResult.Done());
    }

    private CompletableFuture<WriteResult> register(String ip) {
        InstanceRecord instance =
                InstanceRecord.persistent(new InstanceKey(ORDERS, ip, 80, ""), 1, true, Map.of());
        return writer.submit(
                        LEADER,
                        new RegistryCommand.PutInstance(instance),
                        new WriteOrigin(WriteOrigin.Kind.CLIENT, UpgradeState.START.epoch()))
                .thenApply(CommandCodec.Result::result);
    }

    private final class Leader implements RealLeader {
        @Override
        public CompletableFuture<List<Datum>> read(String leader, List<String> keys) {
            return answers.thenApply(now -> List.copyOf(stored.values()));
        }

        @Override
        public CompletableFuture<WriteResult> write(
                String leader, WritePlan.Piece piece, WriteOrigin origin) {
            nowNanos += eachWrite.toNanos();
            stored.put(
                    piece.key(),
                    new Datum(piece.key(), piece.value().orElseThrow(), 1, Position.NONE));
            return completedFuture(new WriteResult.Done());
        }
    }
}
