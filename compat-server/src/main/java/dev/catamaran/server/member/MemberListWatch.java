package dev.catamaran.server.member;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.identity.SameMember;
import dev.catamaran.server.time.Steady;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the member list again while this member runs, as real servers do (spec: jraft-groups 6.1).
 * The last good list stays in force until there is a better one.
 */
public final class MemberListWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MemberListWatch.class);

    private final MemberList list;
    private final MemberPlan plan;
    private final ListSource source;
    private final Supplier<SortedMap<String, List<String>>> others;
    private final Function<String, Optional<String>> apart;
    private final Function<String, List<String>> keepers;
    private final Predicate<String> needed;
    private final ScheduledExecutorService thread;
    private Optional<String> before = Optional.empty();

    /**
     * A watch; looks at nothing before {@link #start}.
     *
     * @param list to change
     * @param plan what this member was told beside the list
     * @param source where the list is written; closed with this watch
     * @param others planned members of ours that go by other planned members now, with these
     * @param apart why this member cannot live with one that comes; asks that one, and is empty if
     *     nothing speaks against it
     * @param keepers who goes on with one that leaves although it answers; nobody if it does not
     * @param needed whether those that stay would have no majority without one that leaves
     */
    public MemberListWatch(
            MemberList list,
            MemberPlan plan,
            ListSource source,
            Supplier<SortedMap<String, List<String>>> others,
            Function<String, Optional<String>> apart,
            Function<String, List<String>> keepers,
            Predicate<String> needed) {
        this.needed = requireNonNull(needed, "needed is null");
        this.apart = requireNonNull(apart, "apart is null");
        this.keepers = requireNonNull(keepers, "keepers is null");
        this.list = requireNonNull(list, "list is null");
        this.plan = requireNonNull(plan, "plan is null");
        this.source = requireNonNull(source, "source is null");
        this.others = requireNonNull(others, "others is null");
        this.thread =
                Executors.newSingleThreadScheduledExecutor(
                        task -> {
                            Thread made = new Thread(task, "member-list");
                            made.setDaemon(true);
                            return made;
                        });
    }

    public void start() {
        long pauseMs = source.pause().toMillis();
        thread.execute(() -> source.inForce(list.get().listed()));
        thread.scheduleWithFixedDelay(
                Steady.work("member-list-look", this::look),
                pauseMs,
                pauseMs,
                TimeUnit.MILLISECONDS);
    }

    /** Reads the list; what it says counts once it has said it twice. */
    void look() {
        String text;
        try {
            text = source.read();
        } catch (IOException e) {
            before = Optional.empty();
            keep("it cannot be read: " + e.getMessage());
            return;
        }
        boolean settled = before.equals(Optional.of(text));
        before = Optional.of(text);
        if (settled) {
            decide(text);
        }
        list.remark(source.remark());
    }

    private void decide(String text) {
        Membership now = list.get();
        int ownPort = Integer.parseInt(now.self().substring(now.self().lastIndexOf(':') + 1));
        MemberListText found = MemberListText.ofFile(text, ownPort, source.toString());
        ListChange change = ListChange.of(now, found, plan, others.get());
        if (change instanceof ListChange.Taken taken) {
            Optional<String> twice = SameMember.find(taken.next().listed());
            if (twice.isPresent()) {
                keep(twice.get());
                return;
            }
            List<String> came =
                    taken.next().listed().stream()
                            .filter(member -> !now.listed().contains(member))
                            .toList();
            Optional<String> nowhere = SameMember.nowhere(came);
            if (nowhere.isPresent()) {
                keep(
                        nowhere.get()
                                + " has no address: its host is misspelt, or does not run yet; the"
                                + " list is taken by itself once it has one");
                return;
            }
            Optional<String> strange =
                    came.stream().flatMap(one -> apart.apply(one).stream()).findFirst();
            if (strange.isPresent()) {
                keep(strange.get());
                return;
            }
            Optional<String> left =
                    now.listed().stream()
                            .filter(one -> !taken.next().listed().contains(one))
                            .findFirst();
            if (isKept(left) || isNeeded(left)) {
                return;
            }
            LOG.info("member-list {} members={}", taken.change(), taken.next().listed());
            list.become(taken.next());
            source.inForce(taken.next().listed());
        } else if (change instanceof ListChange.Refused refused) {
            // who is written in another way looks like one that came and one that left
            keep(
                    SameMember.findIn(now.listed(), found.addresses())
                            .filter(twice -> found.problems().isEmpty())
                            .orElse(refused.because()));
        } else if (list.refused().isPresent()) {
            LOG.info("member-list source={} says again what is in force", source);
            list.keep(Optional.empty());
        }
    }

    /**
     * Whether the others go on with a member that this list lacks, and that is there: a list that
     * went wrong on one machine would cut the two off from each other.
     */
    private boolean isKept(Optional<String> left) {
        List<String> by = left.map(keepers).orElse(List.of());
        if (!by.isEmpty()) {
            keep(
                    "it lacks "
                            + left.get()
                            + ", which answers, and the lists of "
                            + by
                            + " name it: put it back, or take it out of the list of every member;"
                            + " this one is taken by itself then, or once that member is stopped",
                    left);
        }
        return !by.isEmpty();
    }

    /** From the moment in which the list is taken, that member's vote is not heard any more. */
    private boolean isNeeded(Optional<String> left) {
        if (left.filter(needed).isEmpty()) {
            return false;
        }
        keep(
                "it lacks "
                        + left.get()
                        + ", without which the raft groups have no majority now: start those"
                        + " that stay, and open the raft port between them (GET"
                        + " /catamaran/v1/raft); this list is taken by itself then",
                left);
        return true;
    }

    private void keep(String because) {
        keep(because, Optional.empty());
    }

    private void keep(String because, Optional<String> lacking) {
        Optional<String> said = Optional.of(source + ": " + because);
        if (!said.equals(list.refused())) {
            LOG.warn(
                    "member-list not-taken in-force={} because=\"{}\"",
                    list.get().listed(),
                    said.get());
        }
        list.keep(said, lacking);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        source.close();
    }
}
