package dev.catamaran.server.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What leaves when, and that each writer is told of its own write. */
class LeaderForwarderTest {

    private static final String LEADER = "10.0.0.1:8848";
    private static final WriteResult DONE = new WriteResult.Done();

    private long nanos;
    private final List<Runnable> patience = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final LeaderForwarder<String, WriteResult> forwarder =
            new LeaderForwarder<>(
                    (member, writes) -> {
                        Call call = new Call(member, writes, new CompletableFuture<>());
                        calls.add(call);
                        return call.ends();
                    },
                    String::length,
                    WriteResult.NotNow::new,
                    () -> nanos,
                    time -> time.equals(LeaderForwarder.PATIENCE) ? patience::add : Runnable::run);

    private record Call(
            String member, List<String> writes, CompletableFuture<List<WriteResult>> ends) {

        List<String> keys() {
            return writes;
        }
    }

    @Test
    void aLoneWriteLeavesAtOnceAndWhatComesMeanwhileLeavesTogetherInOrder() {
        List<CompletableFuture<WriteResult>> sent = send(4);
        assertThat(calls.stream().map(Call::keys)).containsExactly(List.of("0"));

        calls.get(0).ends().complete(List.of(DONE));
        assertThat(sent.get(0)).isCompletedWithValue(DONE);
        assertThat(calls.get(1).keys()).containsExactly("1", "2", "3");

        WriteResult no = new WriteResult.Rejected("no");
        calls.get(1).ends().complete(List.of(DONE, no, DONE));
        assertThat(sent.subList(1, 4).stream().map(CompletableFuture::join))
                .containsExactly(DONE, no, DONE);
    }

    @Test
    void aCallThatHangsIsNotWaitedForLong() {
        send(3);

        patience.get(0).run();

        assertThat(calls.get(1).keys()).containsExactly("1", "2");
    }

    @Test
    void leadersAndGroupsDoNotWaitForEachOther() {
        send(3);
        forwarder.send("10.0.0.2:8848", "g", "there");
        forwarder.send(LEADER, "h", "other");
        assertThat(calls.stream().flatMap(call -> call.keys().stream()))
                .containsExactly("0", "there", "other");
    }

    @Test
    void whatCouldNotLeaveInTimeIsGivenBackAsNotWritten() {
        List<CompletableFuture<WriteResult>> sent = send(3);
        nanos = 5_000_000_000L;
        CompletableFuture<WriteResult> late = forwarder.send(LEADER, "g", "late");
        calls.get(0).ends().complete(List.of(new WriteResult.Unknown("no answer")));
        assertThat(calls.get(1).keys()).containsExactly("late");
        calls.get(1).ends().complete(List.of(DONE));
        assertThat(sent.get(2).join()).isInstanceOf(WriteResult.NotNow.class);
        assertThat(late).isCompletedWithValue(DONE);
    }

    private List<CompletableFuture<WriteResult>> send(int writes) {
        Stream<String> keys = IntStream.range(0, writes).mapToObj(Integer::toString);
        return keys.map(key -> forwarder.send(LEADER, "g", key)).toList();
    }
}
