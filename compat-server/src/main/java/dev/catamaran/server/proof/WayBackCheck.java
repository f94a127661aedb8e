package dev.catamaran.server.proof;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.legacy.ForeignRecords;
import dev.catamaran.server.stack.legacy.LoadedHome;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads this member's home again and again as a 1.x server would, while the JRaft stack is the
 * primary and the cluster can still go back, and compares it with what the cluster holds.
 */
public final class WayBackCheck {

    private static final Logger LOG = LoggerFactory.getLogger(WayBackCheck.class);

    private final TransitionWatch watch;
    private final RegistryStack jraft;
    private final Home home;
    private final LongSupplier wallMs;

    private volatile Optional<WayBack> known = Optional.empty();

    /** Touched by one look at a time. */
    private String lastWord = "";

    private LoadedHome loading = new LoadedHome(RegistryTable.EMPTY);

    /** This member's home. */
    @FunctionalInterface
    public interface Home {

        /**
         * Gives every file of a record to {@code reader}; changes nothing.
         *
         * @throws IOException if a file cannot be read
         */
        void read(LoadedHome reader) throws IOException;

        /**
         * Notes which records no member of ours has written, so that it can be told at the next
         * start whether a 1.x server has been at work here since.
         *
         * @param epoch epoch in which that was so
         * @throws IOException if it could not be noted
         */
        default void note(long epoch, ForeignRecords foreign) throws IOException {}
    }

    /**
     * A check; somebody calls {@link #look()} now and then.
     *
     * @param watch what this member acts on
     * @param jraft the primary while there is a way back to be proved
     * @param home this member's home
     * @param wallMs what the clock on the wall says, in epoch milliseconds
     */
    public WayBackCheck(
            TransitionWatch watch, RegistryStack jraft, Home home, LongSupplier wallMs) {
        this.watch = requireNonNull(watch, "watch is null");
        this.jraft = requireNonNull(jraft, "jraft is null");
        this.home = requireNonNull(home, "home is null");
        this.wallMs = requireNonNull(wallMs, "wallMs is null");
    }

    /** What is known of the way back; empty where there is none to prove. */
    public Optional<WayBack> known() {
        return known;
    }

    /** Reads the whole home if there is something to prove. */
    public void look() {
        TransitionView view = watch.view();
        UpgradeState state = view.upgrade();
        if (state.phase() == Phase.FENCED && view.phaseKnown()) {
            // the stacks are being brought together; what comes of it is told by the next phase
            return;
        }
        if (state.phase() != Phase.JRAFT || !view.mayWrite()) {
            known = Optional.empty();
            loading = new LoadedHome(RegistryTable.EMPTY);
            return;
        }
        WayBack before =
                known.filter(last -> last.epoch() == state.epoch())
                        .orElseGet(() -> WayBack.unseen(state.epoch()));
        known = Optional.of(before);
        loading = loading.again(jraft.table());
        try {
            home.read(loading);
            home.note(state.epoch(), loading.foreign());
        } catch (IOException failure) {
            loading.trouble("data", "cannot be read or written: " + failure.getMessage());
        }
        WayBack.Look look = new WayBack.Look(loading.end(), jraft.table(), jraft.switches());
        WayBack now = before.next(look, wallMs.getAsLong());
        known = Optional.of(now);
        tell(now.trouble());
    }

    private void tell(String word) {
        if (word.equals(lastWord)) {
            return;
        }
        lastWord = word;
        if (word.isEmpty()) {
            LOG.info("way-back verified again");
        } else {
            LOG.warn("way-back not verified because=\"{}\"", word);
        }
    }
}
