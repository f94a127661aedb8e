package dev.catamaran.server.mirror;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.convert.LossReport;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.ReconcilePlan;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.Checkpoint;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.RegistryStack.Copy;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the mirror does in a turn: a batch of the tail, or a full pass. On its thread only. */
final class Turns {

    private static final Logger LOG = LoggerFactory.getLogger(Mirror.class);
    private static final Duration BARRIER = Duration.ofSeconds(3);
    private static final Duration COPY = Duration.ofSeconds(10);

    /** Services looked at in one turn; bounds the time until a drain is served. */
    private static final int BATCH = 256;

    /** A record that is an entry of its own in a log weighs as much as so many in a list. */
    private static final int ENTRY_WORK = 4;

    private final Map<Stack, RegistryStack> stacks;
    private final MirrorSettings settings;
    private final Clockwork clockwork;
    private final Waits waits;
    private final DirtyServices dirty;

    /** When the tail last looked for what is due. */
    private long lookedNanos;

    final Copied copied = new Copied();
    final Progress progress;
    final Quarantine quarantine;

    /** The turns of one source and term. */
    Turns(
            Map<Stack, RegistryStack> stacks,
            MirrorSettings settings,
            Clockwork clockwork,
            DirtyServices dirty,
            Quarantine quarantine) {
        this.stacks = stacks;
        this.settings = settings;
        this.clockwork = clockwork;
        this.waits = new Waits(clockwork);
        this.dirty = dirty;
        this.progress = Progress.none(clockwork.nanoTime());
        this.quarantine = quarantine;
        this.lookedNanos = clockwork.nanoTime();
    }

    /** Does what is due, if anything is. */
    void take(Assignment now) throws InterruptedException {
        long nowNanos = clockwork.nanoTime();
        if (now.fenced() || nowNanos - progress.pauseUntilNanos < 0) {
            return;
        }
        if (quarantine.wantsPass()
                || progress.wantsPass(nowNanos, settings, copy(now.from()), copy(now.to()))) {
            fullPass(now);
        } else {
            tail(now);
        }
    }

    private void tail(Assignment now) throws InterruptedException {
        Map<ServiceKey, Long> taken = due(now);
        if (taken.isEmpty()) {
            return;
        }
        clockwork.reach(Failpoint.TAIL_TAKEN);
        try {
            if (!copied.isSeen(taken.keySet(), stack(now.to()).table())) {
                waits.get(stack(now.to()).barrier(BARRIER), BARRIER);
                copied.reached();
            }
        } catch (Waits.NotInTime late) {
            taken.forEach(dirty::putBack);
            pause("copy-waits", late.getMessage());
            return;
        }
        clockwork.reach(Failpoint.TAIL_TARGET_REACHED);
        Copy source = copy(now.from());
        Optional<Tail> tail = quarantine.tail(taken.keySet(), source, copy(now.to()));
        if (tail.isEmpty()) {
            // the full pass weighs it against everything and holds it back if it must
            taken.forEach(dirty::putBack);
            progress.complete = false;
            return;
        }
        progress.partial |= !tail.get().whole();
        Copier copier = new Copier(stack(now.to()), now, COPY, waits);
        copied.sending(tail.get().commands(), source.table());
        copier.copy(tail.get().commands());
        if (!copier.whole()) {
            copied.forget();
        }
        progress.findingsOutdated |= copier.metObstacle() || progress.blocks(taken.keySet());
        clockwork.reach(Failpoint.TAIL_COPIED);
        settle(copier, taken);
    }

    private Map<ServiceKey, Long> due(Assignment now) {
        RegistryTable source = stack(now.from()).table();
        RegistryTable target = stack(now.to()).table();
        long nowNanos = clockwork.nanoTime();
        if (!dirty.isUrgent(BATCH) && nowNanos - lookedNanos < settings.look().toNanos()) {
            return Map.of();
        }
        lookedNanos = nowNanos;
        double perSecond = dirty.perSecond(nowNanos);
        double changes = perSecond * dirty.oldestMs(nowNanos) / 1_000;
        if (dirty.size() < BATCH && quarantine.isNear(dirty.keys(), changes, source, target)) {
            dirty.hurry();
        }
        Duration linger = settings.lingerAt(perSecond);
        int each = now.to() == Stack.JRAFT ? ENTRY_WORK : 1;
        return dirty.takeDue(
                BATCH, linger, key -> each * Tail.records(source.entry(key)), nowNanos);
    }

    /**
     * Copies what the source said has changed, so that the full pass which comes next weighs only
     * what is missing without anybody having removed it.
     *
     * @return the source as it was copied, which the pass goes by; empty if not all of it could be
     */
    private Optional<Copy> copyChanged(Assignment now) throws InterruptedException {
        Map<ServiceKey, Long> taken = dirty.take(Integer.MAX_VALUE);
        Copy source = copy(now.from());
        // what has changed between these lines may be in the copy, and stays dirty
        Set<ServiceKey> changed = dirty.keys();
        changed.addAll(taken.keySet());
        Optional<Tail> tail = quarantine.tail(changed, source, copy(now.to()));
        Copier copier = new Copier(stack(now.to()), now, COPY, waits);
        copier.copy(tail.map(Tail::commands).orElse(List.of()));
        settle(copier, taken);
        return copier.settled() ? Optional.of(source) : Optional.empty();
    }

    private void settle(Copier copier, Map<ServiceKey, Long> taken) {
        progress.copied += copier.copied();
        if (copier.late()) {
            taken.forEach(dirty::putBack);
        } else {
            long nowNanos = clockwork.nanoTime();
            copier.failed().forEach(key -> dirty.putBack(key, taken.getOrDefault(key, nowNanos)));
            copier.left().stream()
                    .filter(taken::containsKey)
                    .forEach(key -> dirty.putBack(key, taken.get(key)));
        }
        if (copier.late() || !copier.failed().isEmpty()) {
            progress.failed += Math.max(1, copier.failed().size());
            pause("copy-failed", copier.problem());
        }
    }

    private void fullPass(Assignment now) throws InterruptedException {
        copied.forget();
        clockwork.reach(Failpoint.PASS_BEGUN);
        progress.passing = progress.passing.or(() -> Optional.of(clockwork.nanoTime()));
        try {
            StackPosition from = waits.get(stack(now.from()).barrier(BARRIER), BARRIER);
            clockwork.reach(Failpoint.PASS_SOURCE_REACHED);
            waits.get(stack(now.to()).barrier(BARRIER), BARRIER);
            clockwork.reach(Failpoint.PASS_TARGET_REACHED);
            Optional<Copy> source = copyChanged(now);
            if (source.isPresent()) {
                clockwork.reach(Failpoint.PASS_CHANGES_COPIED);
                waits.get(stack(now.to()).barrier(BARRIER), BARRIER);
                copyAll(now, from, source.get(), copy(now.to()));
            }
        } catch (Waits.NotInTime late) {
            pause("full-pass-waits", late.getMessage());
        }
    }

    private void copyAll(Assignment now, StackPosition from, Copy source, Copy target)
            throws InterruptedException {
        long startedNanos = clockwork.nanoTime();
        ReconcilePlan<RegistryCommand> plan = quarantine.pass(source, target);
        clockwork.reach(Failpoint.PASS_PLANNED);
        Copier copier = new Copier(stack(now.to()), now, COPY, waits);
        copier.copy(plan.commands());
        copier.copy(SwitchCopy.missing(stack(now.from()), stack(now.to())));
        clockwork.reach(Failpoint.PASS_COPIED);
        settle(copier, Map.of());
        if (copier.late() || !copier.failed().isEmpty()) {
            return;
        }
        if (plan.more() || !copier.left().isEmpty()) {
            // the rest comes in the next turns, between which a drain may be served
            progress.complete = false;
            LOG.info(
                    "full-pass-part from={} epoch={} commands={}",
                    now.from(),
                    now.epoch(),
                    copier.copied());
            return;
        }
        quarantine.passed();
        progress.loads = source.loads() + target.loads();
        progress.partial = !source.complete() || !target.complete();
        progress.findings = findings(now, source, copier);
        Checkpoint reached =
                new Checkpoint(now.epoch(), from.groups(), source.table().digest().hex());
        progress.passed(plan, reached, clockwork.nanoTime(), clockwork.wallMs());
        clockwork.reach(Failpoint.PASS_ENDED);
        progress.tell(now, plan, clockwork.nanoTime() - startedNanos);
    }

    private List<Loss> findings(Assignment now, Copy source, Copier copier) {
        List<Loss> findings =
                new ArrayList<>(progress.unbalanced.findings(stack(now.from()), source.table()));
        List<Loss> explained = findings.stream().filter(Loss::blocking).toList();
        copier.refusals().stream()
                .filter(
                        refusal ->
                                explained.stream()
                                        .noneMatch(known -> Progress.isAbout(known, refusal.key())))
                .forEach(findings::add);
        stack(now.to())
                .unreadable()
                .forEach(
                        one ->
                                findings.add(
                                        one.withAdvice(
                                                "the primary is whole: resync this service, which"
                                                        + " overwrites the copy")));
        return new LossReport(findings).losses();
    }

    private void pause(String what, String because) {
        progress.pause(what, because, clockwork.nanoTime());
    }

    private Copy copy(Stack id) {
        return stack(id).copy();
    }

    private RegistryStack stack(Stack id) {
        return requireNonNull(stacks.get(id), "no such stack");
    }
}
