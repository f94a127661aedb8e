package dev.catamaran.tool.migrate;

import dev.catamaran.registry.digest.Digest;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.job.Step;
import dev.catamaran.tool.live.nacos.ServerKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What the journal keeps of a plan. */
final class PlanRecord {

    private static final int MAX_PLAN_LINES = 100;

    /** The digest in the step of a service that is removed. */
    static final String NO_SERVICE = "none";

    /** The digest in the step of a service in which the target kept its own values. */
    private static final String MIXED = "mixed";

    private PlanRecord() {}

    /**
     * A step for each service that is written. One that is equal already gets a finished step,
     * unless the history knows it so: later runs tell by these what the target has changed.
     */
    static List<Step> steps(MigrationPreflight preflight, Map<String, String> history) {
        MigrationPlan plan = preflight.plan();
        SortedSet<ServiceKey> keys = new TreeSet<>(plan.work().keySet());
        keys.addAll(plan.wanted().entries().keySet());
        List<Step> steps = new ArrayList<>();
        for (ServiceKey key : keys) {
            String digest =
                    preflight.conflicts().differing().contains(key)
                            ? MIXED
                            : plan.wanted().digest(key).map(Digest::hex).orElse(NO_SERVICE);
            ServiceWork work = plan.work().get(key);
            if (work != null) {
                steps.add(Step.pending(steps.size(), key.text(), digest, work.size() + " writes"));
            } else if (!digest.equals(history.get(key.text()))) {
                steps.add(
                        new Step(
                                steps.size(),
                                key.text(),
                                Step.State.DONE,
                                digest,
                                "found done",
                                0));
            }
        }
        return steps;
    }

    static String text(MigrationPlan plan, ServerKind target, Loaded.Records loaded) {
        ObjectNode node = JsonMapper.builder().build().createObjectNode();
        node.put("sourceVersion", loaded.version());
        node.put("target", target.toString());
        node.put("services", plan.wanted().serviceCount());
        node.put("instances", plan.wanted().instanceCount());
        node.put("writes", plan.writes());
        node.put("kept", plan.kept());
        node.put("because", plan.because());
        node.put("unseen", plan.unseen());
        plan.notCarried().stream().limit(MAX_PLAN_LINES).forEach(node.putArray("lost")::add);
        return node.toString();
    }
}
