package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.stack.legacy.LegacySettings.Rules;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the legacy stack to the rules that fit who takes part. Call {@link #look} often. */
public final class RulesKeeper {

    private static final Logger LOG = LoggerFactory.getLogger(RulesKeeper.class);

    private final LegacyStack stack;
    private final Supplier<RulesChoice.Wanted> wanted;
    private final Function<Rules, LegacySettings> settings;
    private final Supplier<SortedMap<String, LegacyNeighbour>> others;
    private final SharedMark mark;
    private final Supplier<Optional<String>> newcomer;
    private Optional<Way> last = Optional.empty();
    private volatile boolean undecided = true;

    /** What the stack was told last. */
    private record Way(RulesChoice choice, LegacySettings settings, Optional<String> heldBack) {}

    /**
     * A keeper.
     *
     * @param stack to keep
     * @param wanted what is configured, for the members that are listed now
     * @param settings how the stack runs by each of the rules, with those members
     * @param others what is known of the other members now
     * @param mark whether real servers took part
     * @param newcomer why this member may not campaign yet, whatever the rules; empty if it may
     */
    public RulesKeeper(
            LegacyStack stack,
            Supplier<RulesChoice.Wanted> wanted,
            Function<Rules, LegacySettings> settings,
            Supplier<SortedMap<String, LegacyNeighbour>> others,
            SharedMark mark,
            Supplier<Optional<String>> newcomer) {
        this.stack = requireNonNull(stack, "stack is null");
        this.wanted = requireNonNull(wanted, "wanted is null");
        this.settings = requireNonNull(settings, "settings is null");
        this.others = requireNonNull(others, "others is null");
        this.mark = requireNonNull(mark, "mark is null");
        this.newcomer = requireNonNull(newcomer, "newcomer is null");
    }

    /** Chooses again from what is known now. */
    public synchronized void look() {
        if (last.isPresent() && stack.state().isEmpty()) {
            // what its files say is not known while they cannot be read
            return;
        }
        SortedMap<String, LegacyNeighbour> known = others.get();
        RulesChoice choice = RulesChoice.of(wanted.get(), written(), known);
        boolean own = choice.rules() == Rules.OWN && choice.heldBack().isEmpty();
        if (stack.bound() || own) {
            // before anything is written by these rules: the next start has no other choice
            mark.clear();
        } else if (known.containsValue(LegacyNeighbour.REAL)) {
            mark.set();
        }
        boolean left = choice.rules() == Rules.LEFT;
        if (!left && mark.hasLeft() && !stack.besideReal().isCurrent()) {
            // what was written last in the group is still to come
            stack.besideReal().look();
            return;
        }
        mark.leave(left);
        Way next = new Way(choice, settings.apply(choice.rules()), choice.heldBack().or(newcomer));
        if (left) {
            stack.besideReal().look();
        }
        boolean waits =
                choice.rules() == Rules.OWN
                        && choice.heldBack().isPresent()
                        && !stack.bound()
                        && known.containsValue(LegacyNeighbour.UNKNOWN);
        if (last.equals(Optional.of(next))) {
            undecided = waits;
            return;
        }
        last = Optional.of(next);
        stack.playBy(next.settings(), next.heldBack());
        undecided = waits;
        LOG.info(
                "legacy-rules={} members={} campaigns={} because=\"{}\"",
                choice.rules(),
                next.settings().members(),
                next.heldBack().isEmpty(),
                next.heldBack().orElse("it fits those who take part"));
    }

    /**
     * Whether the stack runs by Catamaran's own rules only because the other servers are not known
     * yet. It must take no records then: they would bind its home to those rules for good, although
     * Nacos 1.x servers may share the raft.
     */
    public boolean isUndecided() {
        return undecided;
    }

    /** Whether this member has chosen the JRaft group of Nacos 1.4; the stack follows shortly. */
    public synchronized boolean hasLeft() {
        return mark.hasLeft();
    }

    private RulesChoice.Written written() {
        if (stack.bound()) {
            return RulesChoice.Written.OWN;
        }
        if (mark.hasLeft()) {
            return RulesChoice.Written.LEFT;
        }
        return mark.isThere() ? RulesChoice.Written.SHARED : RulesChoice.Written.NONE;
    }
}
