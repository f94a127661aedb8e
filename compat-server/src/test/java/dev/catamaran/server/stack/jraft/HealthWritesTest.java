package dev.catamaran.server.stack.jraft;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand.MarkHealth;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v2.ServerVersion;
import dev.catamaran.server.stack.WriteResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A change of health under a leader that appends what it is sent. */
class HealthWritesTest {

    private static final InstanceKey KEY =
            new InstanceKey(ServiceKey.of("", "", "s"), "10.0.0.1", 80, "");
    private static final MarkHealth DOWN = new MarkHealth(KEY, false);

    private final JRaftRegistry registry = new JRaftRegistry();
    private final Queue<Runnable> paused = new ArrayDeque<>();
    private final HealthWrites writes =
            new HealthWrites(registry, () -> completedFuture(0), paused::add);

    /** Writes of clients; one gets into the log just before each of ours. */
    private final Queue<WriteRequest> overtaking = new ArrayDeque<>();

    /** How ours end without getting into the log, before they are taken again. */
    private final Queue<WriteResult> failures = new ArrayDeque<>();

    private final List<WriteRequest> sent = new ArrayList<>();

    @BeforeEach
    void register() {
        append(registration(1));
    }

    @Test
    void aloneItIsOneEntry() {
        assertThat(writes.underReal(DOWN, this::lead)).isCompletedWithValue(new WriteResult.Done());

        assertThat(held().map(InstanceRecord::healthy)).contains(false);
        assertThat(sent).hasSize(1);
    }

    @Test
    void withoutTheWatchARegistrationIsUndone() {
        overtaking.add(registration(2));

        writes.underOurs(DOWN, this::lead);

        assertWeight(1);
    }

    @Test
    void theLastRegistrationHoldsThoughTheRepairIsOvertakenToo() {
        overtaking.addAll(List.of(registration(2), registration(3)));

        assertThat(writes.underReal(DOWN, this::lead)).isCompleted();

        assertWeight(3);
    }

    @Test
    void aRemovalHoldsAmongServersThatKnowNoChange() {
        registry.peersAre(() -> ServerVersion.NEWEST, () -> false);
        overtaking.add(InstancesState.delete(held().orElseThrow(), 0));

        writes.underReal(DOWN, this::lead);

        assertThat(sent).hasSize(2);
        assertThat(held()).isEmpty();
    }

    @Test
    void anEntryThatComesLateIsRepairedAfterAnElectionAndTheWatchEnds() {
        failures.addAll(
                List.of(new WriteResult.Unknown("late"), new WriteResult.NotNow("no leader")));
        CompletableFuture<WriteResult> end = writes.underReal(DOWN, this::lead);
        assertThat(writes.underReal(DOWN, this::lead).join())
                .isInstanceOf(WriteResult.NotNow.class);
        append(registration(2));
        append(sent.get(0));

        for (int i = 0; i < HealthWrites.MOST_LOOKS && !paused.isEmpty(); i++) {
            paused.remove().run();
        }

        assertThat(end).isCompleted();
        assertWeight(2);
        assertThat(writes.underReal(DOWN, this::lead)).isCompletedWithValue(new WriteResult.Done());
    }

    @Test
    void aRemovalInDoubtIsNotSentTwice() {
        registry.peersAre(() -> ServerVersion.NEWEST, () -> false);
        overtaking.add(InstancesState.delete(held().orElseThrow(), 0));

        writes.underReal(
                DOWN,
                request ->
                        lead(request)
                                .whenComplete(
                                        (end, failure) ->
                                                failures.add(new WriteResult.Unknown("late"))));
        paused.remove().run();

        assertThat(sent).map(WriteRequest::getOperation).containsExactly("ADD", "DELETE");
    }

    private CompletableFuture<WriteResult> lead(WriteRequest request) {
        sent.add(request);
        if (!failures.isEmpty()) {
            return completedFuture(failures.remove());
        }
        Optional.ofNullable(overtaking.poll()).ifPresent(this::append);
        append(request);
        return completedFuture(new WriteResult.Done());
    }

    private void append(WriteRequest request) {
        assertThatNoException().isThrownBy(() -> new InstancesState(registry).apply(request, 0));
    }

    private static WriteRequest registration(int weight) {
        return InstancesState.add(InstanceRecord.persistent(KEY, weight, true, Map.of()), 0);
    }

    private void assertWeight(double weight) {
        assertThat(held().map(InstanceRecord::weight)).contains(weight);
    }

    private Optional<InstanceRecord> held() {
        return registry.instanceAt(InstancesState.address(KEY));
    }
}
