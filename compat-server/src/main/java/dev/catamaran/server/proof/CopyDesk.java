package dev.catamaran.server.proof;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.Digest;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Tells other members of this one's copies, and keeps what the deciding one has found. */
public final class CopyDesk {

    /** No question is longer. */
    public static final int MAX_QUESTION_BYTES = 64 << 10;

    private static final int DIGITS = 16;

    private final TransitionWatch watch;
    private final Map<Stack, RegistryStack> stacks;
    private final WayBackCheck wayBack;
    private final BooleanSupplier serves;
    private final Consumer<String> stepDown;
    private final LongSupplier wallMs;

    private volatile Findings told = Findings.NONE;

    /**
     * A desk.
     *
     * @param watch what this member acts on
     * @param stacks both stacks by id
     * @param wayBack what is known of this member's home
     * @param serves whether this member leads the legacy raft and takes changes
     * @param stepDown lets another member lead it, for the reason given
     * @param wallMs what the clock on the wall says, in epoch milliseconds
     */
    public CopyDesk(
            TransitionWatch watch,
            Map<Stack, RegistryStack> stacks,
            WayBackCheck wayBack,
            BooleanSupplier serves,
            Consumer<String> stepDown,
            LongSupplier wallMs) {
        this.watch = requireNonNull(watch, "watch is null");
        this.stacks = Map.copyOf(stacks);
        this.wayBack = requireNonNull(wayBack, "wayBack is null");
        this.serves = requireNonNull(serves, "serves is null");
        this.stepDown = requireNonNull(stepDown, "stepDown is null");
        this.wallMs = requireNonNull(wallMs, "wallMs is null");
    }

    /** Both copies; only that of the JRaft stack once the other one has ended. */
    Map<Stack, RegistryTable> tables() {
        Map<Stack, RegistryTable> tables = new EnumMap<>(Stack.class);
        stacks.forEach((id, stack) -> tables.put(id, stack.table()));
        if (watch.view().upgrade().phase() == Phase.FINALIZED) {
            tables.remove(Stack.LEGACY);
        }
        return tables;
    }

    /** Digests of all services, cut to what tells two copies apart that nobody has forged. */
    static Map<ServiceKey, String> digests(RegistryTable table) {
        Map<ServiceKey, String> digests = new HashMap<>();
        table.eachDigest(
                (service, digest) -> digests.put(service, digest.hex().substring(0, DIGITS)));
        return digests;
    }

    /**
     * Takes what the deciding member has found. A leader of the legacy raft sends its own list of a
     * service whole with each change: were it the odd one, a single write would make it that of
     * all.
     */
    void hear(Findings found, boolean oddInLegacy) {
        told = found;
        // until a leader serves, copies differ because it has not united them yet
        if (oddInLegacy && serves.getAsBoolean()) {
            stepDown.accept(CopiesCheck.ODD);
        }
    }

    /** The findings of the last deciding member that was heard, which may be this one. */
    Findings told() {
        return told;
    }

    Optional<WayBack.Word> wayBack() {
        return wayBack.known().map(known -> known.word(wallMs.getAsLong()));
    }

    /**
     * The answer to another member's question; empty while this one does not know its phase. What
     * it cannot read is missing in its digests, as it is for its clients.
     */
    public Optional<String> answer(byte[] question) {
        CopyForm.Question heard = CopyForm.readQuestion(question);
        heard.found().ifPresent(found -> hear(found, heard.oddInLegacy()));
        TransitionView view = watch.view();
        if (!view.mayWrite()) {
            return Optional.empty();
        }
        Map<Stack, String> asked = heard.digests();
        Map<Stack, Map<ServiceKey, String>> differing = new EnumMap<>(Stack.class);
        tables().forEach(
                        (id, table) -> {
                            Digest theirs = new Digest(asked.getOrDefault(id, ""));
                            if (!theirs.hex().isEmpty() && !table.digest().equals(theirs)) {
                                differing.put(id, digests(table));
                            }
                        });
        return Optional.of(CopyForm.write(new CopyForm.Answer(differing, wayBack(), told)));
    }

    /**
     * The records of one service in one copy, as texts by their names.
     *
     * @param stack {@code legacy} or {@code jraft}
     * @param service as differences name it
     */
    public String records(String stack, String service) {
        return Arrays.stream(Stack.values())
                .filter(id -> CopyForm.word(id).equals(stack))
                .findFirst()
                .map(id -> requireNonNull(stacks.get(id), "no such stack").table())
                .map(table -> CopyForm.write(CopyForm.records(table, ServiceKey.parse(service))))
                .orElse("{}");
    }
}
