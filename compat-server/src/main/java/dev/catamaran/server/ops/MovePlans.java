package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Order;
import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.server.meter.FenceMeter;
import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.mirror.Unbalanced;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.transition.TransitionGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Adds to the answer to a dry run what the move would do, lose and take. */
public final class MovePlans {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final TransitionGroup group;
    private final Map<Stack, RegistryStack> stacks;
    private final Mirror mirror;
    private final FenceMeter fences;
    private final MovePlan.Limits limits;

    /**
     * Plans.
     *
     * @param group says where the cluster is
     * @param stacks both stacks by id
     * @param mirror says what is still to be copied
     * @param fences knows how long the last fence was up
     * @param fenceLimit longest time a fence stays up
     * @param writeHold longest time a client's write waits
     */
    public MovePlans(
            TransitionGroup group,
            Map<Stack, RegistryStack> stacks,
            Mirror mirror,
            FenceMeter fences,
            Duration fenceLimit,
            Duration writeHold) {
        this.group = requireNonNull(group, "group is null");
        this.stacks = Map.copyOf(stacks);
        this.mirror = requireNonNull(mirror, "mirror is null");
        this.fences = requireNonNull(fences, "fences is null");
        this.limits = new MovePlan.Limits(fenceLimit, writeHold);
    }

    /**
     * The answer with the plan in it, where this member has judged a dry run that would move the
     * cluster; any other as it is.
     */
    public CompletableFuture<OpsAnswer> added(OrderJson.Kind kind, byte[] body, OpsAnswer answer) {
        if (kind != OrderJson.Kind.PHASE
                || answer.status() != OpsAnswer.OK
                || !group.isLeader()
                || !(OrderJson.read(kind, body) instanceof Order.MoveTo move)
                || !move.dryRun()
                || !(JSON.readTree(answer.json()) instanceof ObjectNode node)
                || !node.path("verdict").asString("").equals("WOULD_MOVE")
                || node.has("plan")) {
            return CompletableFuture.completedFuture(answer);
        }
        return trip().thenApply(
                        trip -> new OpsAnswer(answer.status(), with(node, move.to(), trip)));
    }

    private String with(ObjectNode node, Phase to, Optional<Duration> trip) {
        UpgradeState state = group.applied().upgrade();
        RegistryStack primary = stack(state.readable());
        MovePlan plan =
                MovePlan.of(
                        to,
                        new MovePlan.Facts(
                                state,
                                primary.table().recordCount(),
                                state.phase() == Phase.LEGACY
                                        ? mirror.wouldHoldBack(Stack.LEGACY, Stack.JRAFT)
                                        : Optional.empty(),
                                mirror.status().lagServices(),
                                trip,
                                fences.last(),
                                limits));
        plan.steps().forEach(node.putArray("plan")::add);
        ObjectNode pause = node.putObject("pause");
        pause.put("expectedMs", plan.expected().toMillis());
        pause.put("atMostMs", plan.atMost().toMillis());
        pause.put("because", plan.because());
        List<Loss> losses =
                to == Phase.LEGACY
                        ? List.of()
                        : new Unbalanced().findings(primary, primary.table());
        node.put("lossesCount", losses.size());
        node.set("losses", LossJson.of(MovePlan.named(losses)));
        return node.toString();
    }

    /** How long the slower of both stacks needs to hear a majority. */
    private CompletableFuture<Optional<Duration>> trip() {
        long begunNanos = System.nanoTime();
        return CompletableFuture.allOf(
                        stacks.values().stream()
                                .map(stack -> stack.barrier(PATIENCE))
                                .toArray(CompletableFuture[]::new))
                .handle(
                        (done, failure) ->
                                failure == null
                                        ? Optional.of(
                                                Duration.ofNanos(System.nanoTime() - begunNanos))
                                        : Optional.empty());
    }

    private RegistryStack stack(Stack id) {
        return requireNonNull(stacks.get(id), "no such stack");
    }
}
