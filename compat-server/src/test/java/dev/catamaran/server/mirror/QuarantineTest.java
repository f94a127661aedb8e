package dev.catamaran.server.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.RegistryStack.Copy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A primary that has lost 200 instances of a service, which the other stack still holds. */
class QuarantineTest {

    private static final ServiceKey ORDERS = ServiceKey.parse("orders");

    private final MemoryStack source = new MemoryStack(Stack.LEGACY);
    private final MemoryStack target = new MemoryStack(Stack.JRAFT);
    private Quarantine quarantine = new Quarantine(ReconcileLimits.DEFAULT, 0, false);

    @BeforeEach
    void fill() {
        for (int port = 0; port <= 200; port++) {
            target.put(put(port));
        }
        source.put(put(0));
    }

    @Test
    void writesToTheServiceAreCopiedAndWhatIsHeldBackStays() {
        assertThat(held()).isEqualTo(200);
        source.put(put(999));
        source.put(remove(0));

        assertThat(tail().orElseThrow().commands()).containsExactly(remove(0), put(999));
    }

    @Test
    void anAddressThatIsHeldBackMayMoveToAnotherCluster() {
        assertThat(held()).isEqualTo(200);
        RegistryCommand moved =
                new RegistryCommand.PutInstance(
                        InstanceRecord.persistent(
                                new InstanceKey(ORDERS, "10.0.0.1", 7, "east"), 1, true, Map.of()));
        source.put(moved);

        assertThat(tail().orElseThrow().commands()).containsExactly(remove(7), moved);
    }

    @Test
    void whatIsHeldBackStaysSoWhenTheRegistryGrows() {
        assertThat(held()).isEqualTo(200);
        for (int port = 1_000; port < 2_000; port++) {
            source.put(put(port));
            target.put(put(port));
        }

        assertThat(held()).isEqualTo(200);
    }

    @Test
    void itEndsWhenAllHasComeBack() {
        assertThat(held()).isEqualTo(200);
        for (int port = 1; port <= 200; port++) {
            source.put(put(port));
        }
        target.put(put(999));

        assertThat(held()).isZero();
    }

    @Test
    void aServiceThatGoesWeighsAsMuchAsItsRecords() {
        source.put(new RegistryCommand.RemoveService(ORDERS));

        assertThat(tail()).isEmpty();
    }

    @Test
    void aLostServiceThatIsMadeAgainTakesNothingWithIt() {
        source.put(new RegistryCommand.RemoveService(ORDERS));
        assertThat(held()).isEqualTo(202);
        source.put(put(999));

        assertThat(tail().orElseThrow().commands()).containsExactly(put(999));
    }

    @Test
    void aNewMirrorLeavesThemToItsFirstPass() {
        assertThat(tail()).isEmpty();
        assertThat(quarantine.isNear(List.of(ORDERS), 0, source.table(), target.table())).isTrue();
    }

    @Test
    void aConfirmationIsForWhatWasShownAndForOnePass() {
        quarantine.confirm(199);
        assertThat(held()).isEqualTo(200);
        quarantine.confirm(200);
        assertThat(held()).isZero();
        quarantine.passed();
        assertThat(held()).isEqualTo(200);
    }

    @Test
    void aServiceOfWhichAPartIsHeldBackDoesNotGoWhole() {
        assertThat(held()).isEqualTo(200);
        source.put(new RegistryCommand.RemoveService(ORDERS));

        assertThat(tail().orElseThrow().commands()).isEmpty();
    }

    @Test
    void instancesThatAreReplacedAreNoLossUnlessASnapshotHasDoneIt() {
        for (int port = 0; port < 1_100; port++) {
            source.put(put(port));
            target.put(put(port));
        }
        assertThat(held()).isZero();
        for (int port = 0; port < 1_100; port++) {
            source.put(remove(port));
        }
        assertThat(tail()).isEmpty();

        for (int port = 2_000; port < 3_100; port++) {
            source.put(put(port));
        }
        assertThat(tail().orElseThrow().commands()).hasSize(2_200);

        source.load(source.table());
        assertThat(tail()).isEmpty();
    }

    @Test
    void theNextMirrorHoldsBackHoweverFewAreLeft() {
        for (int port = 1; port < 200; port++) {
            source.put(put(port));
        }
        quarantine = new Quarantine(ReconcileLimits.DEFAULT, 0, true);

        assertThat(tail()).isEmpty();
        assertThat(held()).isEqualTo(1);
        assertThat(held()).isEqualTo(1);
    }

    @Test
    void whatHasComeBackMayBeRemovedBeforeTheNextPass() {
        source.put(new RegistryCommand.RemoveService(ORDERS));
        assertThat(held()).isEqualTo(202);
        source.put(put(7));
        assertThat(tail().orElseThrow().commands()).isEmpty();

        source.put(remove(7));

        assertThat(tail().orElseThrow().commands()).containsExactly(remove(7));
    }

    @Test
    void aConfirmationIsNotForWhatALaterSnapshotLacks() {
        quarantine.confirm(held());
        source.load(source.table());

        assertThat(held()).isEqualTo(200);
    }

    @Test
    void removalsDoNotLingerLongWhereInstancesAreReplaced() {
        for (int port = 2; port <= 201; port++) {
            source.put(put(port));
        }
        assertThat(tail().orElseThrow().commands()).containsExactly(remove(1), put(201));

        assertThat(quarantine.isNear(List.of(ORDERS), 2, source.table(), target.table())).isFalse();
        assertThat(quarantine.isNear(List.of(ORDERS), 20, source.table(), target.table())).isTrue();
    }

    @Test
    void aTargetThatCannotBeReadForAWhileEndsNothing() {
        assertThat(held()).isEqualTo(200);

        quarantine.pass(source.copy(), new Copy(RegistryTable.EMPTY, false, 0));

        assertThat(quarantine.size()).hasValue(200);
        assertThat(tail().orElseThrow().commands()).isEmpty();
    }

    @Test
    void aSourceThatCannotBeReadOpensNone() {
        source.complete(false);

        assertThat(held()).isEqualTo(200);
        assertThat(quarantine.size()).isEmpty();
    }

    private long held() {
        return quarantine.pass(source.copy(), target.copy()).held();
    }

    private Optional<Tail> tail() {
        return quarantine.tail(List.of(ORDERS), source.copy(), target.copy());
    }

    private static RegistryCommand remove(int port) {
        return new RegistryCommand.RemoveInstance(put(port).record().key());
    }

    private static RegistryCommand.PutInstance put(int port) {
        return new RegistryCommand.PutInstance(
                InstanceRecord.persistent(
                        new InstanceKey(ORDERS, "10.0.0.1", port, ""), 1, true, Map.of()));
    }
}
