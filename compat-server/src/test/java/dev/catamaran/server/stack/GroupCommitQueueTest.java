package dev.catamaran.server.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which writes go when, and that their order is that in which they came. */
class GroupCommitQueueTest {

    private final List<List<Integer>> batches = new ArrayList<>();
    private final List<CompletableFuture<List<Integer>>> calls = new ArrayList<>();
    private final List<CompletableFuture<Integer>> ends = new ArrayList<>();
    private final List<Runnable> lingers = new ArrayList<>();
    private int bytes = 1;

    private final GroupCommitQueue<Integer, Integer> queue =
            new GroupCommitQueue<>(
                    batch -> {
                        batches.add(batch);
                        calls.add(new CompletableFuture<>());
                        return calls.get(calls.size() - 1);
                    },
                    write -> bytes,
                    lingers::add);

    @Test
    void twoWritersNeverLingerHoweverSoonTheyWriteAgain() {
        send(2);
        for (int batch = 0; batch < 5; batch++) {
            ends.get(batch).thenRun(() -> send(1));
            end(batch);
        }

        assertThat(batches).hasSize(6).allMatch(batch -> batch.size() == 1);
        assertThat(lingers).isEmpty();
    }

    @Test
    void whatIsSentTogetherLeavesAsOneLoad() {
        queue.together(
                () -> {
                    queue.together(() -> send(2));
                    send(2);
                });

        assertThat(batches).containsExactly(List.of(0, 1, 2, 3));
    }

    @Test
    void itLeavesAlsoWhenItsSenderHasFailed() {
        Runnable failing =
                () -> {
                    send(2);
                    throw new IllegalStateException("half way");
                };

        assertThatIllegalStateException().isThrownBy(() -> queue.together(failing));

        assertThat(batches).containsExactly(List.of(0, 1));
        end(0);
        send(1);
        assertThat(batches).hasSize(2);
    }

    @Test
    void nobodyWaitsForAnotherThreadThatSendsTogether() {
        queue.together(
                () -> {
                    CompletableFuture.runAsync(() -> send(1), task -> new Thread(task).start())
                            .join();
                    assertThat(batches).containsExactly(List.of(0));
                });
    }

    @Test
    void aLoadWaitsForThoseWhoWereJustAnswered() {
        send(4);
        end(0);
        assertThat(batches).containsExactly(List.of(0));

        send(1);
        assertThat(batches.get(1)).containsExactly(1, 2, 3, 4);
        end(1);
        assertThat(ends.stream().map(CompletableFuture::join)).containsExactly(0, 1, 2, 3, 4);
    }

    @Test
    void itLeavesWithoutThemWhenItHasLingered() {
        send(4);
        end(0);
        lingers.get(0).run();
        assertThat(batches.get(1)).containsExactly(1, 2, 3);

        end(1);
        lingers.get(1).run();
        send(1);
        assertThat(batches.get(2)).as("a lone write after a quiet time").containsExactly(4);
    }

    @Test
    void theLingerOfAnEarlierLoadSendsNothing() {
        send(4);
        end(0);
        send(2);
        end(1);

        lingers.get(0).run();

        assertThat(batches).hasSize(2);
    }

    @Test
    void manyDoNotWaitForASlowLoadWhereSeveralMayBeUnderWay() {
        GroupCommitQueue<Integer, Integer> two =
                new GroupCommitQueue<>(
                        batch -> {
                            batches.add(batch);
                            return new CompletableFuture<>();
                        },
                        write -> 1,
                        lingers::add,
                        2,
                        never -> {});

        IntStream.range(0, 100).forEach(two::send);

        assertThat(batches.stream().map(List::size))
                .containsExactly(1, GroupCommitQueue.MIN_CONCURRENT_BATCH);
    }

    @Test
    void aFailureEndsALoadToo() {
        send(2);

        calls.get(0).completeExceptionally(new IllegalStateException("not leader"));

        assertThat(ends.get(0)).isCompletedExceptionally();
        assertThat(batches).hasSize(2);
    }

    @Test
    void aWireThatThrowsHoldsUpNobody() {
        GroupCommitQueue<Integer, Integer> dividing =
                new GroupCommitQueue<>(
                        batch -> CompletableFuture.completedFuture(List.of(6 / batch.get(0))),
                        write -> 1,
                        lingers::add);

        assertThat(dividing.send(0)).isCompletedExceptionally();
        assertThat(dividing.send(2)).isCompletedWithValue(3);
    }

    @Test
    void loadsAreBoundedAndAFullOneDoesNotLinger() {
        send(3 * GroupCommitQueue.MOST_TOGETHER);
        end(0);
        bytes = GroupCommitQueue.ENOUGH_BYTES / 2;
        end(1);

        assertThat(batches.stream().map(List::size))
                .containsExactly(1, GroupCommitQueue.MOST_TOGETHER, 2);
    }

    @Test
    void writesThatEndWhileTheyAreSentHoldUpNobody() {
        GroupCommitQueue<Integer, Integer> quick =
                new GroupCommitQueue<>(
                        CompletableFuture::completedFuture, write -> 1, lingers::add);

        assertThat(IntStream.range(0, 100_000)).allMatch(n -> quick.send(n).getNow(-1).equals(n));
    }

    private void send(int writes) {
        for (int i = 0; i < writes; i++) {
            ends.add(queue.send(ends.size()));
        }
    }

    private void end(int batch) {
        calls.get(batch).complete(batches.get(batch));
    }
}
