package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which entries go when, and that their order is that in which they came. */
class ConvoyTest {

    private final Convoy convoy = new Convoy();
    private final List<Integer> sent = new ArrayList<>();
    private final List<CompletableFuture<Void>> ends = new ArrayList<>();

    @Test
    void loneEntriesGoAtOnceAndTheRestTogetherWhenOneHasEnded() {
        add(6);
        assertThat(sent).hasSize(Convoy.LOADS_AT_ONCE).isEqualTo(List.of(0));

        end(0);
        assertThat(sent).containsExactly(0, 1, 2, 3, 4, 5);
        add(1);
        end(1);
        end(2);
        end(3);
        end(4);
        assertThat(sent).as("not before all of a load have ended").hasSize(6);
        end(5);
        assertThat(sent).containsExactly(0, 1, 2, 3, 4, 5, 6);
    }

    @Test
    void aFailureEndsAnEntryToo() {
        add(3);
        ends.get(0).completeExceptionally(new IllegalStateException("not leader"));
        assertThat(sent).hasSize(3);
    }

    @Test
    void noLoadIsLargerThanWhatTheLogTakesTogether() {
        add(Convoy.LOADS_AT_ONCE + Convoy.MOST_TOGETHER + 5);
        end(0);
        assertThat(sent).hasSize(Convoy.LOADS_AT_ONCE + Convoy.MOST_TOGETHER);
    }

    @Test
    void entriesThatEndWhileTheyAreSentHoldUpNobody() {
        for (int i = 0; i < 100_000; i++) {
            int entry = i;
            convoy.add(
                    () -> {
                        sent.add(entry);
                        return CompletableFuture.completedFuture(null);
                    });
        }
        assertThat(sent).isEqualTo(IntStream.range(0, 100_000).boxed().toList());
    }

    private void add(int entries) {
        for (int i = 0; i < entries; i++) {
            int entry = ends.size();
            CompletableFuture<Void> end = new CompletableFuture<>();
            ends.add(end);
            convoy.add(
                    () -> {
                        sent.add(entry);
                        return end;
                    });
        }
    }

    private void end(int entry) {
        ends.get(entry).complete(null);
    }
}
