package dev.catamaran.server.transition;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/**
 * Proves that this member's copy of a sealed stack is the one that a majority holds. A drain
 * compares this member's two copies only: were its files damaged, the switch would make the damage
 * the truth of all.
 */
public final class Witnesses {

    /** Path on which members ask each other. */
    public static final String PATH = "/catamaran/v1/internal/witness";

    private static final Duration PAUSE = Duration.ofMillis(30);

    /** One question; who has not come to the position by then is asked again. */
    private static final Duration ONE_MEMBER = Duration.ofMillis(600);

    /** Rounds in which a majority has answered otherwise; clients wait meanwhile. */
    private static final int REFUTATIONS = 3;

    private static final JsonMapper JSON = JsonMapper.shared();

    private final MemberDirectory members;
    private final MemberClient client;
    private final SealService own;
    private final ScheduledExecutorService timer;
    private final Clockwork clockwork;

    /**
     * What one member is asked; it answers with the digest of its copy, as text.
     *
     * @param stack the sealed stack
     * @param sealed where its copy must have come first
     * @param timeoutMs how long the member may take
     */
    public record Question(Stack stack, StackPosition sealed, long timeoutMs) {}

    /**
     * Witnesses.
     *
     * @param members whom to ask
     * @param client how to ask others
     * @param own this member's own answer
     * @param timer wakes the next round; owned by the caller
     */
    public Witnesses(
            MemberDirectory members,
            MemberClient client,
            SealService own,
            ScheduledExecutorService timer,
            Clockwork clockwork) {
        this.members = requireNonNull(members, "members is null");
        this.client = requireNonNull(client, "client is null");
        this.own = requireNonNull(own, "own is null");
        this.timer = requireNonNull(timer, "timer is null");
        this.clockwork = requireNonNull(clockwork, "clockwork is null");
    }

    /**
     * Completes once more than half of the planned members hold at {@code sealed} what this one
     * does; else fails, and names who holds what.
     */
    CompletableFuture<Void> confirm(Stack stack, StackPosition sealed, Duration timeout) {
        long deadlineNanos = clockwork.nanoTime() + timeout.toNanos();
        return own.digestAt(stack, sealed, timeout)
                .thenCompose(mine -> new Hearing(stack, sealed, mine, deadlineNanos).begin());
    }

    private final class Hearing {
        private final Stack stack;
        private final StackPosition sealed;
        private final String mine;
        private final long deadlineNanos;
        private final List<String> planned = members.planned();
        private final CompletableFuture<Void> verdict = new CompletableFuture<>();

        /** The last digest that each member has told. Guarded by this. */
        private final Map<String, String> told = new HashMap<>();

        private int refutations;

        private Hearing(Stack stack, StackPosition sealed, String mine, long deadlineNanos) {
            this.stack = stack;
            this.sealed = sealed;
            this.mine = mine;
            this.deadlineNanos = deadlineNanos;
        }

        private CompletableFuture<Void> begin() {
            heard(members.self(), mine);
            if (!verdict.isDone()) {
                round();
            }
            return verdict;
        }

        private void round() {
            long leftNanos = Math.min(deadlineNanos - clockwork.nanoTime(), ONE_MEMBER.toNanos());
            if (leftNanos <= 0 || isRefuted()) {
                verdict.completeExceptionally(new IllegalStateException(problem()));
                return;
            }
            CompletableFuture<?>[] asked =
                    planned.stream()
                            .filter(member -> !member.equals(members.self()))
                            .map(member -> ask(member, Duration.ofNanos(leftNanos)))
                            .toArray(CompletableFuture[]::new);
            CompletableFuture.allOf(asked)
                    .whenComplete(
                            (all, failure) -> {
                                if (!verdict.isDone()) {
                                    timer.schedule(
                                            this::round, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
                                }
                            });
        }

        private CompletableFuture<Void> ask(String member, Duration timeout) {
            clockwork.reach(Failpoint.WITNESS_ASKING);
            Question question = new Question(stack, sealed, Math.max(1, timeout.toMillis()));
            byte[] body = JSON.writeValueAsBytes(question);
            return client.send("POST", member, PATH, "application/json", body, timeout.plus(PAUSE))
                    .thenAccept(
                            response -> {
                                if (response.status() == 200) {
                                    clockwork.reach(Failpoint.WITNESS_ANSWERED);
                                    heard(member, response.text());
                                }
                            });
        }

        private void heard(String member, String digest) {
            boolean confirmed;
            synchronized (this) {
                told.put(member, digest);
                confirmed = 2 * holding(true).size() > planned.size();
            }
            if (confirmed) {
                verdict.complete(null);
            }
        }

        /** Whether so many hold something else, again and again, that no majority is left. */
        private synchronized boolean isRefuted() {
            return 2 * holding(false).size() >= planned.size() && ++refutations >= REFUTATIONS;
        }

        private synchronized List<String> holding(boolean same) {
            return planned.stream()
                    .filter(told::containsKey)
                    .filter(member -> mine.equals(told.get(member)) == same)
                    .toList();
        }

        private synchronized String problem() {
            List<String> others = holding(false);
            String self = members.self();
            if (others.isEmpty()) {
                return "no majority has confirmed the copy of %s in time; %s did not answer"
                        .formatted(
                                self,
                                planned.stream().filter(one -> !told.containsKey(one)).toList());
            }
            return "%s decides, and its copy of the %s stack is not that of %s; see copy-differs"
                    .formatted(self, stack, others);
        }
    }
}
