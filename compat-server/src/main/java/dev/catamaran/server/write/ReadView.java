package dev.catamaran.server.write;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which table this member answers reads from. After a switch it goes on answering what it knew of
 * the old primary, until its own copy of the new one holds all that was committed there by then: a
 * reader never goes back in time. What it knew is kept as it was, because the mirror goes on
 * writing into the old primary, and may be ahead of this member's copy of the new one.
 */
public final class ReadView {

    private static final Logger LOG = LoggerFactory.getLogger(ReadView.class);

    /** How long one wait for the new primary's copy lasts before it is begun again. */
    private static final Duration CATCH_UP = Duration.ofSeconds(10);

    /** How long a caller waits to hear that a service is not there. */
    private static final Duration LAST_LOOK = Duration.ofSeconds(2);

    /** Pause before a wait that failed is begun again. */
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Map<Stack, RegistryStack> stacks;
    private final TransitionWatch watch;
    private final ScheduledExecutorService timer;
    private volatile Shown shown = new Shown(0, Stack.LEGACY, Optional.empty(), false);
    private volatile boolean jraftLoaded;
    private volatile Runnable onSwitch = () -> {};

    /**
     * What is answered.
     *
     * @param turn counts the changes
     * @param stack the stack that is read
     * @param last what was known of it when the cluster left it; empty while it is read live
     * @param lastLoaded whether that was a copy to answer from
     */
    private record Shown(long turn, Stack stack, Optional<RegistryTable> last, boolean lastLoaded) {
        Shown live(Stack next) {
            return new Shown(turn + 1, next, Optional.empty(), false);
        }

        Shown keeping(RegistryTable table, boolean loaded) {
            return new Shown(turn + 1, stack, Optional.of(table), loaded);
        }
    }

    /**
     * A read view; call {@link #start()} before the first read.
     *
     * @param stacks both stacks by id
     * @param watch what this member knows of the transition
     * @param timer begins a failed wait again; owned by the caller
     */
    public ReadView(
            Map<Stack, RegistryStack> stacks,
            TransitionWatch watch,
            ScheduledExecutorService timer) {
        this.stacks = Map.copyOf(stacks);
        this.watch = requireNonNull(watch, "watch is null");
        this.timer = requireNonNull(timer, "timer is null");
    }

    /** Takes over what the transition says now, and follows it from then on. */
    public void start() {
        shown = shown.live(watch.view().upgrade().readable());
        watch.onChange(this::follow);
    }

    /** Catches up with the JRaft stack once; call it when the stacks have been started. */
    public void load() {
        stack(Stack.JRAFT)
                .barrier(CATCH_UP)
                .whenComplete(
                        (position, failure) -> {
                            if (failure == null) {
                                jraftIsLoaded();
                            } else {
                                timer.schedule(this::load, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
                            }
                        });
    }

    /** What was kept of a copy that was not whole yet is of no use. */
    private synchronized void jraftIsLoaded() {
        jraftLoaded = true;
        if (shown.stack() == Stack.JRAFT && shown.last().isPresent()) {
            shown = shown.live(Stack.JRAFT);
            follow(watch.view());
        }
    }

    /**
     * The table to answer from: an immutable snapshot.
     *
     * @throws NotLoaded while there is no copy to answer from; half a list is worse than none
     */
    public RegistryTable readable() {
        Shown now = shown;
        if (!loaded(now)) {
            throw new NotLoaded();
        }
        return now.last().orElseGet(() -> stack(now.stack()).table());
    }

    /**
     * A service that a write goes by. One that is not here may have been made through another
     * member a moment ago: before it is said not to be there, this member's copy catches up, if it
     * can.
     *
     * @throws NotLoaded as {@link #readable()}
     */
    public CompletableFuture<Optional<ServiceEntry>> find(ServiceKey key) {
        Optional<ServiceEntry> here = readable().entry(key);
        return here.isPresent()
                ? CompletableFuture.completedFuture(here)
                : stack(reading())
                        .barrier(LAST_LOOK)
                        .handle((position, failure) -> readable().entry(key));
    }

    /**
     * Whether reads are answered. The JRaft stack's log is replayed only once a leader says how
     * far; the legacy copy is there from the files of the home on, unless there are none. A member
     * that does not know the phase does not know which copy counts.
     */
    public boolean loaded() {
        return loaded(shown);
    }

    private boolean loaded(Shown now) {
        return watch.view().phaseKnown()
                && (now.last().isPresent() ? now.lastLoaded() : isLoaded(now.stack()));
    }

    private boolean isLoaded(Stack id) {
        return stack(id).loaded() && (id == Stack.LEGACY || jraftLoaded);
    }

    /** This member's copy has not caught up since it started, or it does not know which counts. */
    public static final class NotLoaded extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private NotLoaded() {
            super("this member's copy has not caught up since it started; ask another, or again");
        }
    }

    /** Calls a listener when reads move to the other stack, which may change any service. */
    public void onSwitch(Runnable listener) {
        onSwitch = listener;
    }

    /** The stack that is read. */
    public Stack reading() {
        return shown.stack();
    }

    private synchronized void follow(TransitionView view) {
        Stack wanted = view.upgrade().readable();
        boolean leaving = shown.last().isPresent();
        if (wanted == shown.stack() && leaving) {
            shown = shown.live(wanted);
        } else if (wanted != shown.stack() && !leaving) {
            // asked first: what is shown after that is at least as much
            boolean loaded = isLoaded(shown.stack());
            shown = shown.keeping(stack(shown.stack()).table(), loaded);
            catchUp(wanted, shown.turn());
        }
    }

    private void catchUp(Stack wanted, long turn) {
        stack(wanted)
                .barrier(CATCH_UP)
                .whenComplete((position, failure) -> arrived(wanted, turn, failure));
    }

    private synchronized void arrived(Stack wanted, long turn, @Nullable Throwable failure) {
        if (shown.turn() != turn) {
            return;
        }
        if (failure == null) {
            jraftLoaded |= wanted == Stack.JRAFT;
            shown = shown.live(wanted);
            LOG.info("reads-from stack={} epoch={}", wanted, watch.view().upgrade().epoch());
            onSwitch.run();
            return;
        }
        LOG.warn(
                "copy-behind stack={} because=\"{}\"; reads are answered from what {} held",
                wanted,
                failure.toString(),
                shown.stack());
        timer.schedule(() -> catchUp(wanted, turn), PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private RegistryStack stack(Stack id) {
        return requireNonNull(stacks.get(id), "no such stack");
    }
}
