package dev.catamaran.server.meter;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Where the cluster is as this member knows it, and what its copies hold. */
public final class MemberMeter implements GaugeSource {

    private final TransitionWatch watch;
    private final MemberDirectory members;
    private final Map<Stack, RegistryStack> stacks;
    private final Now now;

    /**
     * What is asked at each reading.
     *
     * @param ready whether this member can serve
     * @param decides whether it leads the transition group
     * @param writesWaiting how many writes wait
     */
    public record Now(BooleanSupplier ready, BooleanSupplier decides, IntSupplier writesWaiting) {
        public Now {
            requireNonNull(ready, "ready is null");
            requireNonNull(decides, "decides is null");
            requireNonNull(writesWaiting, "writesWaiting is null");
        }
    }

    /**
     * A meter.
     *
     * @param watch what this member acts on
     * @param members who is in the cluster
     * @param stacks both stacks by id
     * @param now what else is asked
     */
    public MemberMeter(
            TransitionWatch watch,
            MemberDirectory members,
            Map<Stack, RegistryStack> stacks,
            Now now) {
        this.watch = requireNonNull(watch, "watch is null");
        this.members = requireNonNull(members, "members is null");
        this.stacks = Map.copyOf(stacks);
        this.now = requireNonNull(now, "now is null");
    }

    @Override
    public void read(GaugeValues gauges) {
        TransitionView view = watch.view();
        for (Phase phase : Phase.values()) {
            boolean here = view.phaseKnown() && view.upgrade().phase() == phase;
            gauges.put(Metric.PHASE, here, "phase", phase.name());
        }
        if (view.phaseKnown()) {
            gauges.put(Metric.EPOCH, view.upgrade().epoch());
            gauges.put(Metric.HELD, view.upgrade().held());
        }
        gauges.put(Metric.READY, now.ready().getAsBoolean());
        gauges.put(Metric.DECIDES, now.decides().getAsBoolean());
        gauges.put(Metric.WRITES_WAITING, now.writesWaiting().getAsInt());
        for (MemberInfo member : members.members()) {
            boolean up = member.self() || member.reachable().orElse(false);
            gauges.put(Metric.MEMBER_UP, up, "member", member.address());
        }
        for (Stack id : Stack.values()) {
            RegistryStack stack = stack(id);
            String[] label = {"stack", StackMeter.word(id)};
            gauges.put(Metric.SERVICES, stack.table().serviceCount(), label);
            gauges.put(Metric.INSTANCES, stack.table().instanceCount(), label);
            gauges.put(Metric.STACK_READY, stack.status().ready(), label);
        }
        gauges.put(
                Metric.DIGESTS_EQUAL,
                stack(Stack.LEGACY).table().digest().equals(stack(Stack.JRAFT).table().digest()));
    }

    private RegistryStack stack(Stack id) {
        return requireNonNull(stacks.get(id), "no such stack");
    }
}
