package dev.catamaran.server.sim;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A replicated log with what raft promises, and without its messages: what is committed stays and
 * is the same everywhere; a leader that was replaced commits nothing, and learns it late; of what
 * it had not committed, the next one keeps a beginning.
 */
final class SimRaft<E> {

    private static final long BEAT_MS = 60;

    /** How an entry ended for the leader that proposed it. */
    enum End {
        COMMITTED,
        UNKNOWN,
        NOT_LED
    }

    private static final class Entry<E> {
        private final E value;
        private final CompletableFuture<End> end = new CompletableFuture<>();
        private boolean copied;

        private Entry(E value) {
            this.value = value;
        }
    }

    /** One leadership. */
    static final class Office<E> {
        private final SimCopy<E> leader;
        private final long term;
        private final Deque<Entry<E>> open = new ArrayDeque<>();

        private Office(SimCopy<E> leader, long term) {
            this.leader = leader;
            this.term = term;
        }
    }

    private final String name;
    private final Network network;
    private final World world;
    private final List<E> log = new ArrayList<>();
    private final List<Long> committedNanos = new ArrayList<>();
    private final Map<String, SimCopy<E>> copies = new TreeMap<>();
    private @Nullable Office<E> office;
    private @Nullable Office<E> former;
    private long term;
    private boolean spreading;
    private long stalledUntilNanos;
    private Optional<String> favourite = Optional.empty();

    SimRaft(String name, Network network) {
        this.name = name;
        this.network = network;
        this.world = network.world();
    }

    String name() {
        return name;
    }

    void start() {
        world.after(
                world.between(BEAT_MS, 2 * BEAT_MS),
                () -> {
                    beat();
                    start();
                });
    }

    /**
     * A member takes part from now on.
     *
     * @param from what it holds of the log already
     * @param onApplied told the index and the value of each entry after that
     */
    void join(SimProcess process, long from, BiConsumer<Long, E> onApplied) {
        SimCopy<E> copy = new SimCopy<>(process, onApplied);
        copy.applied = from;
        copies.put(process.member(), copy);
    }

    /** Tells a member that has joined the term of each leadership it wins. */
    void onElected(SimProcess process, LongConsumer listener) {
        copy(process.member()).onElected = listener;
    }

    List<E> log() {
        return log;
    }

    /** When an entry was committed. */
    long committedNanos(int at) {
        return committedNanos.get(at);
    }

    /** How much of the log a member holds, running or not. */
    long applied(String member) {
        SimCopy<E> copy = copies.get(member);
        return copy == null ? 0 : copy.applied;
    }

    /** A member applies little by little what it hears, or goes on as it should. */
    void slow(String member, boolean yes) {
        SimCopy<E> copy = copies.get(member);
        if (copy != null) {
            copy.slow = yes;
        }
    }

    /** Nothing commits for a time, as on slow disks; leaders still lead and serve read indexes. */
    void stall(long nanos) {
        stalledUntilNanos = Math.max(stalledUntilNanos, world.nowNanos() + nanos);
    }

    /** A member is told nothing, or hears again. */
    void deaf(String member, boolean yes) {
        SimCopy<E> copy = copies.get(member);
        if (copy != null) {
            copy.deaf = yes;
        }
    }

    /** Somebody else may lead from now on, though nobody is ill. */
    void depose() {
        if (office != null) {
            replace(office);
        }
    }

    /** The same, and if it can be it is this one. */
    void deposeFor(String member) {
        favourite = Optional.of(member);
        depose();
    }

    private SimCopy<E> copy(String member) {
        SimCopy<E> copy = copies.get(member);
        if (copy == null) {
            throw new IllegalStateException(member + " takes no part in " + name);
        }
        return copy;
    }

    /** Who leads, as far as a member knows. */
    Optional<String> leader(SimProcess process) {
        SimCopy<E> copy = copy(process.member());
        return copy.leads != null ? Optional.of(process.member()) : copy.follows;
    }

    /** The term in which a member believes to lead. */
    Optional<Long> leaderTerm(SimProcess process) {
        Office<E> leads = copy(process.member()).leads;
        return leads == null ? Optional.empty() : Optional.of(leads.term);
    }

    long term() {
        return term;
    }

    CompletableFuture<End> propose(SimProcess process, long inTerm, E value) {
        if (!process.alive()) {
            return new CompletableFuture<>();
        }
        Office<E> leads = copy(process.member()).leads;
        if (leads == null || leads.term != inTerm) {
            return CompletableFuture.completedFuture(End.NOT_LED);
        }
        Entry<E> entry = new Entry<>(value);
        leads.open.add(entry);
        world.after(
                network.delay(),
                () -> {
                    entry.copied |= leads == office && network.hasMajority(leads.leader.process);
                    world.after(network.delay(), () -> commit(leads));
                });
        return entry.end;
    }

    private void commit(Office<E> leads) {
        if (leads != office
                || !network.hasMajority(leads.leader.process)
                || world.nowNanos() < stalledUntilNanos) {
            return;
        }
        while (!leads.open.isEmpty() && leads.open.peek().copied) {
            Entry<E> entry = leads.open.remove();
            keep(entry);
            apply(leads.leader, log.size());
            leads.leader.process.later(0, () -> entry.end.complete(End.COMMITTED));
        }
        if (!spreading) {
            spreading = true;
            world.after(network.delay(), this::spread);
        }
    }

    private void keep(Entry<E> entry) {
        log.add(entry.value);
        committedNanos.add(world.nowNanos());
    }

    private void apply(SimCopy<E> copy, long until) {
        while (copy.applied < Math.min(until, log.size()) && copy.process.alive()) {
            copy.applied++;
            copy.onApplied.accept(copy.applied, log.get((int) copy.applied - 1));
        }
    }

    /** Followers hear of what is committed, some of them later. */
    private void spread() {
        spreading = false;
        Office<E> now = office;
        if (now == null || !now.leader.process.works()) {
            return;
        }
        String leader = now.leader.process.member();
        for (SimCopy<E> copy : List.copyOf(copies.values())) {
            if (copy != now.leader
                    && copy.process.works()
                    && !copy.deaf
                    && network.reaches(leader, copy.process.member())
                    && !world.chance(15)) {
                copy.follows = Optional.of(leader);
                apply(copy, copy.slow ? copy.applied + world.pick(2) : log.size());
            }
        }
    }

    private void beat() {
        Office<E> now = office;
        if (now == null) {
            elect();
        } else if (!network.hasMajority(now.leader.process)) {
            if (world.chance(25)) {
                replace(now);
            }
        } else {
            now.open.forEach(entry -> entry.copied = true);
            commit(now);
            spread();
        }
    }

    /** The office ends; who held it learns that later. */
    private void replace(Office<E> over) {
        office = null;
        former = over;
        over.leader.process.later(world.between(0, 1_200), () -> stepDown(over));
    }

    private void stepDown(Office<E> over) {
        if (over.leader.leads == over) {
            over.leader.leads = null;
            over.leader.follows = Optional.empty();
            over.open.forEach(entry -> entry.end.complete(End.UNKNOWN));
        }
    }

    private void elect() {
        List<SimCopy<E>> able =
                copies.values().stream()
                        .filter(copy -> network.hasMajority(copy.process))
                        .filter(copy -> copy.leads == null)
                        .toList();
        if (able.isEmpty()) {
            return;
        }
        SimCopy<E> elected =
                able.stream()
                        .filter(copy -> favourite.equals(Optional.of(copy.process.member())))
                        .findFirst()
                        .orElseGet(() -> world.pick(able));
        favourite = Optional.empty();
        if (former != null) {
            for (Entry<E> entry : former.open) {
                if (!entry.copied || world.chance(30)) {
                    break;
                }
                keep(entry);
            }
            former = null;
        }
        term++;
        apply(elected, log.size());
        Office<E> next = new Office<>(elected, term);
        elected.leads = next;
        office = next;
        world.note(elected.process.toString(), "leads " + name + " in term " + term);
        elected.process.later(0, () -> elected.onElected.accept(next.term));
    }

    /** A leader that does not want to lead any more. */
    void giveUp(SimProcess process) {
        Office<E> now = office;
        if (now != null && now.leader.process == process && network.all().size() > 1) {
            replace(now);
            stepDown(now);
        }
    }

    /**
     * Completes with the index that was committed when a majority confirmed the leader after the
     * call, once the member has it.
     */
    CompletableFuture<Long> readIndex(SimProcess process, Duration timeout) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        askForIndex(process, world.nowNanos() + timeout.toNanos(), result);
        return result;
    }

    private void askForIndex(SimProcess process, long untilNanos, CompletableFuture<Long> result) {
        process.later(
                network.delay(),
                () -> {
                    Office<E> now = office;
                    Office<E> own = copy(process.member()).leads;
                    if (own != null && own != now && network.hasMajority(process)) {
                        // whoever it asks to confirm it knows of a later term
                        stepDown(own);
                    }
                    if (now != null && leads(now, process) && (own == null || own == now)) {
                        long index = log.size();
                        process.later(
                                network.delay(), () -> arrive(process, index, untilNanos, result));
                    } else {
                        again(
                                untilNanos,
                                result,
                                () ->
                                        process.later(
                                                world.between(10, 40),
                                                () -> askForIndex(process, untilNanos, result)));
                    }
                });
    }

    private boolean leads(Office<E> now, SimProcess process) {
        return network.hasMajority(now.leader.process)
                && network.reaches(now.leader.process.member(), process.member());
    }

    private void arrive(
            SimProcess process, long index, long untilNanos, CompletableFuture<Long> result) {
        awaitApplied(process, index, untilNanos)
                .whenComplete(
                        (nothing, failure) -> {
                            if (failure == null) {
                                result.complete(index);
                            } else {
                                result.completeExceptionally(failure);
                            }
                        });
    }

    /** Completes when the member has come so far. */
    CompletableFuture<Void> awaitApplied(SimProcess process, long index, long untilNanos) {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        lookAtApplied(process, index, untilNanos, reached);
        return reached;
    }

    private void lookAtApplied(
            SimProcess process, long index, long untilNanos, CompletableFuture<Void> reached) {
        SimCopy<E> copy = copy(process.member());
        Office<E> now = office;
        boolean hears = !copy.slow && !copy.deaf && now != null && leads(now, process);
        if (copy.applied < index && hears && world.chance(60)) {
            apply(copy, index);
        }
        if (copy.applied >= index) {
            reached.complete(null);
        } else {
            again(
                    untilNanos,
                    reached,
                    () ->
                            process.later(
                                    world.between(5, 30),
                                    () -> lookAtApplied(process, index, untilNanos, reached)));
        }
    }

    private void again(long untilNanos, CompletableFuture<?> result, Runnable next) {
        if (world.nowNanos() < untilNanos) {
            next.run();
        } else {
            result.completeExceptionally(new TimeoutException(name + " did not answer in time"));
        }
    }
}
