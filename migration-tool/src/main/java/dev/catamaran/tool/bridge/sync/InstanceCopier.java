package dev.catamaran.tool.bridge.sync;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.bridge.cluster.Direction;
import dev.catamaran.tool.bridge.plan.CopyMarks;
import dev.catamaran.tool.bridge.plan.CopyPlan;
import dev.catamaran.tool.bridge.plan.CopyPlanner;
import dev.catamaran.tool.bridge.plan.CopyWrite;
import dev.catamaran.tool.bridge.plan.Finding;
import dev.catamaran.tool.live.nacos.BadReplyException;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.ServiceState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Carries out the plans of one service in one direction. Used by one thread at a time. */
final class InstanceCopier {

    static final long NEVER = Long.MAX_VALUE;

    /** Nacos 2.x shows a write in its lists only after its push delay of 500 ms. */
    static final long SETTLE_MILLIS = 700;

    /** Nacos has no conditional write, so a write must follow its read closely. */
    private static final long MAX_READ_AGE_MILLIS = 1_000;

    private static final long MAX_BACKOFF_MILLIS = 30_000;
    private static final int ATTEMPTS_UNTIL_NOTICE = 5;

    /** How often the same write was sent without the list showing it. */
    private record Attempts(int count, long retryAt) {}

    private final BridgeContext context;
    private final ServiceKey service;
    private final Direction direction;
    private final BridgedCluster target;
    private final LeaseRenewer leases;
    private final Map<CopyWrite, Attempts> attempts = new HashMap<>();
    private final Map<InstanceKey, InstanceRecord> edited = new HashMap<>();
    private volatile CopyPlan plan = CopyPlan.NONE;
    private volatile boolean failing;
    private volatile boolean replicate;

    InstanceCopier(BridgeContext context, ServiceKey service, Direction direction) {
        this.context = context;
        this.service = service;
        this.direction = direction;
        this.target = direction.target();
        this.leases = new LeaseRenewer(service, target);
    }

    Direction direction() {
        return direction;
    }

    LeaseRenewer leases() {
        return leases;
    }

    CopyPlan plan() {
        return plan;
    }

    boolean hasProblem() {
        return failing
                || plan.findings().stream().anyMatch(one -> one.kind() != Finding.Kind.BOTH_SIDES);
    }

    /**
     * Nacos 1.x does not replicate heartbeats, and a member that takes a service over would expire
     * its copies by stale times. Registering one copy again sends the whole list to all members.
     */
    void replicateHeartbeats() {
        replicate = true;
    }

    /**
     * Plans from fresh reads, and hands the copies that stay to the renewal.
     *
     * @return when to plan again even if nothing changes
     */
    long replan(Optional<ServiceState> from, Optional<ServiceState> to) {
        long now = BridgeContext.now();
        boolean hold = direction.source().hold().isOn(now);
        CopyPlanner planner = direction.planner();
        Optional<List<InstanceRecord>> present = to.map(ServiceState::instances);
        CopyPlan first = planner.plan(from.map(ServiceState::instances), present, hold, plan, now);
        CopyPlan previous = plan;
        CopyPlan next = first;
        if (first.withdraws()) {
            Optional<ServiceState> second = direction.source().readElsewhere(service);
            if (second.isPresent()) {
                next =
                        first.confirmedBy(
                                planner.plan(
                                        second.map(ServiceState::instances),
                                        present,
                                        hold,
                                        previous,
                                        now));
            }
        }
        plan = next;
        if (to.isPresent()) {
            leases.set(next.kept());
        }
        for (Finding finding : next.findings()) {
            if (finding.kind() != Finding.Kind.BOTH_SIDES) {
                context.notices().once(service + " " + finding.text(), service, finding);
            }
        }
        if (next.writes().size() < first.writes().size()) {
            return now + 2 * SETTLE_MILLIS;
        }
        long confirmAt =
                next.emptySince().orElse(-CopyPlanner.EMPTY_CONFIRMATION_MILLIS)
                        + CopyPlanner.EMPTY_CONFIRMATION_MILLIS;
        return confirmAt > now ? confirmAt : NEVER;
    }

    /**
     * Sends the writes of the last plan.
     *
     * @param readAt when the reads for that plan ended
     * @return when to plan again even if nothing changes
     */
    long write(ServiceState from, ServiceState to, long readAt) {
        attempts.keySet().retainAll(new HashSet<>(plan.writes()));
        failing &= !attempts.isEmpty();
        List<InstanceRecord> leased = new ArrayList<>(plan.kept());
        long next = NEVER;
        try {
            Instances writer = target.member().writer();
            if (direction.planner().copiesPersistent()) {
                ServiceSettings.copy(context, from, to, plan);
            }
            boolean wrote = false;
            for (CopyWrite write : plan.writes()) {
                Attempts before = attempts.getOrDefault(write, new Attempts(0, 0));
                if (BridgeContext.now() < before.retryAt()) {
                    next = Math.min(next, before.retryAt());
                } else if (!wrote || BridgeContext.now() - readAt <= MAX_READ_AGE_MILLIS) {
                    if (send(writer, write, before.count() + 1)
                            && write.action() == CopyWrite.Action.REGISTER) {
                        leased.add(write.copy());
                    }
                    wrote = true;
                    next = BridgeContext.now();
                }
            }
            if (replicate && !wrote) {
                reregisterOne(writer);
            }
            cleanEdits(writer);
            return next;
        } catch (IOException e) {
            failing = true;
            context.notices().failed(target, service, "is not copied", e);
            return BridgeContext.now() + 3 * SETTLE_MILLIS;
        } finally {
            leases.set(leased);
        }
    }

    private boolean send(Instances writer, CopyWrite write, int count) throws IOException {
        context.awaitWritePermit();
        long backoff = Math.min(MAX_BACKOFF_MILLIS, SETTLE_MILLIS << Math.min(count - 1, 6));
        String address = write.copy().key().address();
        boolean done = true;
        try {
            if (write.action() == CopyWrite.Action.WITHDRAW && count == 1) {
                target.hold().withdrawing();
            }
            switch (write.action()) {
                case REGISTER -> writer.register(write.copy());
                case WITHDRAW -> writer.deregister(write.copy());
                case DISABLE -> writer.disable(CopyMarks.stripped(write.copy()));
            }
        } catch (BadReplyException e) {
            done = false;
            failing = true;
            // for some seconds after a member dies, the others fail to forward to it
            if (e.status() < 500 || count >= ATTEMPTS_UNTIL_NOTICE) {
                context.notices().failed(target, service, "is not up to date at " + address, e);
            }
        }
        attempts.put(write, new Attempts(count, BridgeContext.now() + backoff));
        if (done && count == ATTEMPTS_UNTIL_NOTICE) {
            failing = true;
            context.notices()
                    .once(
                            "%s %s does not change in %s when it is written. An edit made in the console may cover it: correct it there"
                                    .formatted(service, address, target),
                            service,
                            target);
        }
        return done;
    }

    private void reregisterOne(Instances writer) throws IOException {
        replicate = false;
        if (!plan.kept().isEmpty()) {
            writer.register(plan.kept().get(0).withHealthy(true));
        }
    }

    /**
     * Nacos 2.x stores an operator's edit by address, with the marks, so an application that later
     * registers there would look like a copy. Each edit stores the marks anew, also one that
     * restores the original values.
     */
    private void cleanEdits(Instances writer) throws IOException {
        Map<InstanceKey, InstanceRecord> current = new HashMap<>();
        for (InstanceRecord copy : plan.kept()) {
            InstanceRecord before = edited.get(copy.key());
            boolean isEdited = CopyMarks.isEdited(copy);
            if (isEdited ? !copy.equals(before) : before != null) {
                writer.removeFromEdit(copy, CopyMarks.KEYS);
            }
            if (isEdited) {
                current.put(copy.key(), copy);
            }
        }
        edited.clear();
        edited.putAll(current);
    }
}
