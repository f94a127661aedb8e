package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.convert.LossRule;
import dev.catamaran.server.mirror.Unbalanced;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.transition.TransitionView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The stored records that cannot be read, or that the other stack cannot hold, in any phase. */
final class RecordProblems {
    private static final int MAX_LISTED = 100;

    private final Map<Stack, RegistryStack> stacks;
    private final Map<Stack, Unbalanced> converted = new EnumMap<>(Stack.class);

    RecordProblems(Map<Stack, RegistryStack> stacks) {
        this.stacks = stacks;
    }

    /**
     * The field {@code recordProblems} of the status.
     *
     * @param mirrorFindings adds what only the mirror can find, by trying to copy
     */
    ObjectNode json(TransitionView view, JsonNode mirrorFindings) {
        List<Loss> local = new ArrayList<>(requireNonNull(stacks.get(Stack.JRAFT)).logDamage());
        if (view.phaseKnown() && !view.isFinal()) {
            local.addAll(find(view.upgrade().readable()));
        }
        ArrayNode records = LossJson.of(local.stream().limit(MAX_LISTED).toList());
        int count = local.size();
        for (JsonNode finding : mirrorFindings) {
            if (finding.path("rule").asString("").equals(LossRule.REFUSED.id())
                    && ++count <= MAX_LISTED) {
                records.add(finding);
            }
        }
        ObjectNode node = records.objectNode().put("count", count);
        node.set("records", records);
        return node;
    }

    private synchronized List<Loss> find(Stack primary) {
        RegistryStack stack = requireNonNull(stacks.get(primary));
        // unreadable records first, so that a long list of others cannot hide them
        return converted
                .computeIfAbsent(primary, any -> new Unbalanced())
                .findings(stack, stack.table())
                .stream()
                .filter(Loss::blocking)
                .sorted(
                        Comparator.comparing(
                                found -> !found.rule().equals(LossRule.UNREADABLE.id())))
                .toList();
    }
}
