package dev.catamaran.server.transition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.time.Clockwork;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three members, of which the first decides. */
class WitnessesTest {

    private static final String A = "10.0.0.1:8848";
    private static final String B = "10.0.0.2:8848";
    private static final String C = "10.0.0.3:8848";
    private static final Duration SOON = Duration.ofSeconds(20);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final MemoryStack stack = new MemoryStack(Stack.LEGACY);
    private final String same = stack.table().digest().hex();

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void oneOtherMemberWithTheSameCopyIsEnough() {
        assertThat(confirm(Map.of(B, "other", C, same), SOON)).succeedsWithin(SOON);
        assertThat(confirm(Map.of(C, same), SOON)).succeedsWithin(SOON);
    }

    @Test
    void aCopyThatMostDoNotHoldIsRefusedLongBeforeTheTimeIsUp() {
        assertThat(confirm(Map.of(B, "other", C, "other"), Duration.ofHours(1)))
                .failsWithin(SOON)
                .withThrowableThat()
                .withMessageContaining("is not that of " + List.of(B, C));
    }

    @Test
    void silenceConfirmsNothing() {
        assertThat(confirm(Map.of(), Duration.ofMillis(100)))
                .failsWithin(SOON)
                .withThrowableThat()
                .withMessageContaining(List.of(B, C) + " did not answer");
    }

    /** Who has no digest is not reached. */
    private CompletableFuture<Void> confirm(Map<String, String> digests, Duration timeout) {
        MemberClient client =
                (method, member, path, type, body, wait) ->
                        digests.containsKey(member)
                                ? CompletableFuture.completedFuture(answer(digests.get(member)))
                                : CompletableFuture.failedFuture(new IllegalStateException("down"));
        SealService own =
                new SealService(Map.of(Stack.LEGACY, stack), new ManualWatch(UpgradeState.START));
        return new Witnesses(new Planned(List.of(A, B, C)), client, own, timer, Clockwork.MACHINE)
                .confirm(Stack.LEGACY, StackPosition.NONE, timeout);
    }

    private static MemberResponse answer(String digest) {
        return new MemberResponse(200, digest.getBytes(StandardCharsets.UTF_8));
    }
}
