package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.kubernetes.Workload.add;

import dev.catamaran.tool.upgrade.kubernetes.PodTemplates.ChosenServer;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes the StatefulSet or Deployment and the objects around it. A StatefulSet's strategy is
 * OnDelete meanwhile, or a {@link RollPartition}, so a new template restarts nothing. A
 * Deployment's is Recreate, so a new template replaces its pod. Every change can be repeated.
 */
record WorkloadControl(ApiClient api, Waiter waiter, PodTemplates templates) {

    private Workload workload() {
        return templates.workload();
    }

    /** The workload as it is now. */
    Workload live() throws IOException, InterruptedException {
        return api.workload(templates.target());
    }

    private ObjectNames names() {
        return templates.names();
    }

    /** Opens the ports of 2.x, and keeps a drain from taking a second server. */
    void prepare() throws IOException, InterruptedException {
        for (JsonNode service : workload().ownServices(api.list(Kind.SERVICE))) {
            patchService(service, false);
        }
        JsonNode selector = workload().json().at("/spec/selector");
        api.apply(Kind.DISRUPTION_BUDGET, budget(names().upgrade(), selector));
    }

    static JsonNode budget(String name, JsonNode selector) {
        ObjectNode budget = Kind.DISRUPTION_BUDGET.named(name);
        budget.putObject("spec").put("maxUnavailable", 0).set("selector", selector);
        return budget;
    }

    void patchService(JsonNode service, boolean dryRun) throws IOException, InterruptedException {
        JsonNode patch = workload().servicePatch(service, templates.port());
        if (!patch.isEmpty()) {
            api.patch(Kind.SERVICE, Json.name(service), patch, dryRun);
        }
    }

    void openConsole(int port) throws IOException, InterruptedException {
        for (JsonNode service : workload().ownServices(api.list(Kind.SERVICE))) {
            JsonNode patch = workload().consolePatch(service, templates.port(), port);
            if (!patch.isEmpty()) {
                api.patch(Kind.SERVICE, Json.name(service), patch, false);
            }
        }
    }

    /** From now on, a new pod comes from this template. */
    void use(PodTemplates.WithSecret next) throws IOException, InterruptedException {
        JsonNode current = live().template();
        // any change of a Deployment's template would replace its pod
        if (PodTemplates.digest(current).equals(PodTemplates.digest(next.template()))
                && (WorkloadEdits.isInterim(current) || workload().isDeployment())) {
            return;
        }
        useVariant(next);
    }

    /** The same, also if the template in use has the same digest. */
    void useVariant(PodTemplates.WithSecret next) throws IOException, InterruptedException {
        useVariant(next, workload().interimStrategy());
    }

    void useVariant(PodTemplates.WithSecret next, JsonNode strategy)
            throws IOException, InterruptedException {
        api.apply(Kind.SECRET, next.secretObject());
        createChoices();
        await(set(interim(next.template()), strategy, false));
    }

    void useStrategy(JsonNode strategy) throws IOException, InterruptedException {
        JsonNode change = add("/spec/" + workload().strategyKey(), strategy);
        await(api.change(workload().kind(), workload().name(), change));
    }

    List<String> podNames() {
        return names().pods(workload().replicas());
    }

    private JsonNode interim(JsonNode template) throws IOException, InterruptedException {
        Set<String> nodes = new TreeSet<>();
        for (Pod pod : api.pods(templates.addresses())) {
            nodes.add(pod.node());
        }
        nodes.remove("");
        return WorkloadEdits.interim(template, workload().container(), nodes);
    }

    private void await(JsonNode changed) throws IOException, InterruptedException {
        waiter.untilObserved(workload(), changed);
    }

    /** Asks the API server whether it would take a template. */
    void tryTemplate(JsonNode template) throws IOException, InterruptedException {
        set(interim(template), workload().interimStrategy(), true);
    }

    private JsonNode set(JsonNode template, JsonNode strategy, boolean dryRun)
            throws IOException, InterruptedException {
        JsonNode patch =
                workload().strategyPatch(strategy).insert(1, add("/spec/template", template));
        return api.patch(workload().kind(), workload().name(), patch, dryRun);
    }

    /** Creates the ConfigMap that says what each new pod will run, unless it exists. */
    void createChoices() throws IOException, InterruptedException {
        if (!api.has(Kind.CONFIG_MAP, names().servers())) {
            ObjectNode choices = Kind.CONFIG_MAP.named(names().servers());
            for (String pod : podNames()) {
                choices.withObject("/data").put(pod, ChosenServer.NACOS1.key());
            }
            api.apply(Kind.CONFIG_MAP, choices);
        }
    }

    /** The entries of that ConfigMap; none if it does not exist. */
    JsonNode choices() throws IOException, InterruptedException {
        return api.find(Kind.CONFIG_MAP, names().servers()).orElse(Json.object()).path("data");
    }

    String choice(String key) throws IOException, InterruptedException {
        return choices().path(key).asString("");
    }

    /** Says what a new pod of this name will run. */
    void choose(String pod, ChosenServer server) throws IOException, InterruptedException {
        choose(pod, server.key());
    }

    void choose(String key, String value) throws IOException, InterruptedException {
        api.change(Kind.CONFIG_MAP, names().servers(), add("/data/" + key, value));
    }

    /**
     * Hands the StatefulSet back to the operator.
     *
     * @param nacos2 the template that all pods run now; empty after a rollback
     */
    void release(Optional<JsonNode> nacos2, List<Pod> pods)
            throws IOException, InterruptedException {
        JsonNode template = nacos2.orElse(workload().template());
        JsonNode declared = WorkloadEdits.declaredSpec(workload());
        boolean isDeclared = declared.path("template").equals(template);
        // a rolling update would replace any other pod at once, without waiting for its records
        boolean current =
                pods.stream().allMatch(pod -> pod.isOf(template))
                        && (nacos2.isPresent() || pods.size() == 1 || isDeclared);
        // without the budget no pod was replaced, and the saved template may differ from the
        // operator's
        if (api.hasBudget(workload().name())) {
            JsonNode live = live().template();
            // an interrupted stop has left the operator's pod, and the new claim is still empty
            boolean unfilled =
                    WorkloadEdits.hasAddedClaim(template)
                            && !pods.stream().allMatch(Pod::hasAddedClaim);
            JsonNode next = unfilled ? declared.path("template") : template;
            JsonNode strategy =
                    unfilled ? declared.path(workload().strategyKey()) : workload().strategy();
            boolean isDeployment = workload().isDeployment();
            if (current && !isDeployment) {
                await(set(next, workload().interimStrategy(), false));
                markAsCurrent(pods);
            }
            set(
                    isDeployment ? live : next,
                    current ? strategy : workload().interimStrategy(),
                    false);
            Workload left = live();
            RolloutHold hold = new RolloutHold(api, waiter, left);
            if (templates.target().handover()
                    && !PodTemplates.digest(next).isEmpty()
                    && !RolloutHold.isApplied(left)) {
                hold.take(strategy);
            } else if (current) {
                hold.release();
            }
            api.giveUpFields(left);
        }
        api.delete(Kind.DISRUPTION_BUDGET, names().upgrade());
        if (pods.stream().noneMatch(Pod::isTransitional)) {
            api.delete(Kind.CONFIG_MAP, names().servers());
            api.delete(Kind.SECRET, names().servers());
        }
    }

    /**
     * Labels the pods with the StatefulSet's newest revision. They differ from it only in what the
     * driver adds during a job, which is no reason for a rolling update.
     */
    private void markAsCurrent(List<Pod> pods) throws IOException, InterruptedException {
        String revision = live().updateRevision();
        for (Pod pod : pods) {
            label(pod, revision);
        }
    }

    void label(Pod pod, String revision) throws IOException, InterruptedException {
        if (!Json.text(pod.json(), Pod.REVISION).equals(revision)) {
            api.change(Kind.POD, pod.name(), add(Pod.REVISION, revision));
        }
    }
}
