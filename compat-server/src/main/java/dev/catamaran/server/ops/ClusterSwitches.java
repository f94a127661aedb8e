package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.naming.LocalSwitches;
import dev.catamaran.server.naming.SwitchEntries;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The cluster's switches, by the names that Nacos takes (spec: legacy-raft 8.6). As in Nacos, a
 * change writes all switches as this member has them.
 */
public final class ClusterSwitches {

    /** Beside a real leader of 1.x nobody can tell: then the copy here has to do. */
    private static final Duration CAUGHT_UP = Duration.ofSeconds(2);

    private final Map<Stack, RegistryStack> stacks;
    private final TransitionWatch watch;
    private final LocalSwitches local;
    private final Function<RegistryCommand, CompletableFuture<WriteResult>> writes;

    /**
     * Switches.
     *
     * @param stacks both stacks by id; the primary's are changed
     * @param watch which of them is the primary
     * @param local what is set on this member alone
     * @param writes executes a client's write
     */
    public ClusterSwitches(
            Map<Stack, RegistryStack> stacks,
            TransitionWatch watch,
            LocalSwitches local,
            Function<RegistryCommand, CompletableFuture<WriteResult>> writes) {
        this.local = local;
        this.stacks = Map.copyOf(stacks);
        this.watch = requireNonNull(watch, "watch is null");
        this.writes = requireNonNull(writes, "writes is null");
    }

    /** Whether this is one of them. */
    public static boolean has(String entry) {
        return SwitchEntries.names().contains(entry);
    }

    /** Why a value cannot be set; empty if it can. */
    public Optional<OpsAnswer> refusal(String entry, String value) {
        try {
            SwitchEntries.set(SwitchRecord.DEFAULTS, entry, value);
            return Optional.empty();
        } catch (IllegalArgumentException wrong) {
            return Optional.of(
                    new OpsAnswer(
                            OpsAnswer.ILLEGAL,
                            Reasons.one(
                                            "bad-value",
                                            "'" + value + "' is no value of " + entry,
                                            String.valueOf(wrong.getMessage()))
                                    .toString()));
        }
    }

    /** Sets a value that has no {@link #refusal} on this member alone. */
    public void changeLocally(String entry, String value) {
        local.change(stored(), switches -> SwitchEntries.set(switches, entry, value));
    }

    public CompletableFuture<OpsAnswer> change(String entry, String value) {
        Optional<OpsAnswer> refusal = refusal(entry, value);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        Optional<RegistryStack> primary = watch.view().upgrade().primary().map(stacks::get);
        if (primary.isEmpty()) {
            return done(
                    OpsAnswer.NOT_NOW,
                    Reasons.one(
                                    "switch-under-way",
                                    "the cluster is moving from one stack to the other",
                                    "try again in some seconds")
                            .toString());
        }
        RegistryStack stack = primary.get();
        // what was written through another member a moment ago must not be undone
        return stack.barrier(CAUGHT_UP)
                .handle((position, behind) -> behind == null || stack.stack() == Stack.LEGACY)
                .thenCompose(
                        current ->
                                current
                                        ? write(changed(known(stack), entry, value))
                                        : done(
                                                OpsAnswer.NOT_NOW,
                                                Reasons.one(
                                                                "switches-behind",
                                                                "this member cannot tell whether it"
                                                                    + " has the latest switches,"
                                                                    + " and would write them all",
                                                                "try again in some seconds")
                                                        .toString()));
    }

    /**
     * A write that repeats a value must still end what {@code debug=true} set on other members. It
     * changes the checksum for that, which Nacos neither fills nor reads.
     */
    private static SwitchRecord changed(SwitchRecord before, String entry, String value) {
        SwitchRecord after = SwitchEntries.set(before, entry, value);
        return after.sameAs(before)
                ? after.with(SwitchField.CHECKSUM, UUID.randomUUID().toString())
                : after;
    }

    /** The switches that this member goes by, set or not. */
    public SwitchRecord all() {
        return local.over(stored()).with(SwitchField.CHECKSUM, "");
    }

    private SwitchRecord stored() {
        return known(requireNonNull(stacks.get(watch.view().upgrade().readable())));
    }

    private static SwitchRecord known(RegistryStack stack) {
        return stack.switches().orElse(SwitchRecord.DEFAULTS);
    }

    private CompletableFuture<OpsAnswer> write(SwitchRecord all) {
        return writes.apply(new RegistryCommand.PutSwitches(all))
                .thenApply(ClusterSwitches::answer);
    }

    private static OpsAnswer answer(WriteResult result) {
        if (result instanceof WriteResult.Done) {
            return new OpsAnswer(OpsAnswer.OK, "ok");
        }
        if (result instanceof WriteResult.NotNow notNow) {
            return new OpsAnswer(OpsAnswer.NOT_NOW, "not now: " + notNow.because());
        }
        return result instanceof WriteResult.Rejected rejected
                ? new OpsAnswer(OpsAnswer.ILLEGAL, rejected.because())
                : new OpsAnswer(OpsAnswer.UNKNOWN, "outcome unknown: " + result.because());
    }

    private static CompletableFuture<OpsAnswer> done(int status, String text) {
        return CompletableFuture.completedFuture(new OpsAnswer(status, text));
    }
}
