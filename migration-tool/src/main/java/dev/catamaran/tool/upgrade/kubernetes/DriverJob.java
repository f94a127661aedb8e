package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.kubernetes.PodTemplates.mount;

import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import dev.catamaran.tool.upgrade.process.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects that run one verb of the driver inside the cluster. Pure. */
record DriverJob(PodTemplates templates) {

    /** Set in the driver's pod, and nowhere else; the value names one launch. */
    static final String RUN_VARIABLE = "CATAMARAN_RUN";

    /** The annotation with the verb and options of a Job. */
    static final String ARGUMENTS = "catamaran/arguments";

    /** Where the pod finds the files of its Secret. */
    static final String INPUT = "/etc/catamaran-job";

    /** What goes when the results are fetched. The claim stays. */
    static final List<Kind> TEMPORARY =
            List.of(Kind.JOB, Kind.SECRET, Kind.ROLE_BINDING, Kind.ROLE, Kind.SERVICE_ACCOUNT);

    /** The name of the driver's container, which a sidecar may precede. */
    static final String CONTAINER = "driver";

    /** How often a lost pod is replaced. */
    private static final int RESTARTS = 10;

    private String name() {
        return templates.names().upgrade();
    }

    JsonNode claim(String name) {
        ObjectNode claim = Kind.CLAIM.named(name);
        claim.withObject("/metadata/labels")
                .put(PodTemplates.HELPER_LABEL, templates.workload().name());
        String size = templates.target().storageSize();
        claim.withArray("/spec/accessModes").add("ReadWriteOnce");
        claim.withObject("/spec/resources/requests").put("storage", size.isEmpty() ? "5Gi" : size);
        String storageClass = templates.target().storageClass();
        if (!storageClass.isEmpty()) {
            claim.withObject("/spec").put("storageClassName", storageClass);
        }
        return claim;
    }

    /**
     * The account of the driver's pod. It can change only objects that are named here.
     *
     * @param services those that lead to the servers
     * @param addsContainers whether it may add ephemeral containers, for the packet filter and to
     *     read the data of a crashed server
     * @param configMaps those that the final files repeat
     */
    List<JsonNode> rights(
            List<String> services,
            List<String> otherImages,
            boolean addsContainers,
            List<String> configMaps) {
        ObjectNames names = templates.names();
        List<String> servers = names.pods(templates.workload().replicas());
        List<String> helpers = new ArrayList<>(List.of(names.trial(), names.probe()));
        IntStream.range(0, servers.size()).mapToObj(names::imageKeeper).forEach(helpers::add);
        // no names mean all pods, since those of a Deployment cannot be known
        List<String> pods =
                templates.target().isDeployment()
                        ? List.of()
                        : Stream.concat(servers.stream(), helpers.stream()).toList();
        ObjectNode role = Kind.ROLE.named(name());
        ArrayNode rules = role.putArray("rules");
        allow(rules, Kind.of(templates.target()), "", "get patch", List.of(names.statefulSet()));
        allow(rules, Kind.POD, "", pods.isEmpty() ? "get list delete" : "get patch delete", pods);
        allow(rules, Kind.POD, "", "create patch", helpers);
        allow(rules, Kind.POD, "/exec", "get create", pods);
        allow(rules, Kind.POD, "/log", "get", pods);
        if (addsContainers) {
            allow(
                    rules,
                    Kind.POD,
                    "/ephemeralcontainers",
                    "patch",
                    pods.isEmpty() ? pods : servers);
        }
        allow(rules, Kind.POD, "", "get", List.of(names.companionPod()));
        allow(rules, Kind.POD, "/log", "get", List.of(names.companionPod()));
        String own = "get create patch delete";
        allow(rules, Kind.CONFIG_MAP, "", own, List.of(names.servers()));
        if (!configMaps.isEmpty()) {
            allow(rules, Kind.CONFIG_MAP, "", "get", configMaps);
        }
        List<String> secrets =
                new ArrayList<>(
                        List.of(
                                names.servers(),
                                names.nacos2(),
                                names.companion(),
                                names.trial(),
                                names.saved()));
        secrets.add(names.settingsOf(templates.target().nacos2Image()));
        otherImages.stream().map(names::settingsOf).forEach(secrets::add);
        allow(rules, Kind.SECRET, "", "create patch delete", secrets);
        allow(rules, Kind.STATEFUL_SET, "", own, List.of(names.companion()));
        allow(rules, Kind.SERVICE, "", own, List.of(names.companion()));
        allow(rules, Kind.DISRUPTION_BUDGET, "", own, List.of(name(), names.companion()));
        allow(rules, Kind.CLAIM, "", own, List.of(names.data()));
        if (!services.isEmpty()) {
            allow(rules, Kind.SERVICE, "", "patch", services);
        }
        for (Kind listed :
                List.of(
                        Kind.SERVICE,
                        Kind.AUTOSCALER,
                        Kind.NETWORK_POLICY,
                        Kind.QUOTA,
                        Kind.DISRUPTION_BUDGET)) {
            allow(rules, listed, "", "list", List.of());
        }
        ObjectNode binding = Kind.ROLE_BINDING.named(name());
        ObjectNode reference = binding.putObject("roleRef").put("apiGroup", Kind.ROLE.group());
        reference.put("kind", "Role").put("name", name());
        ObjectNode subject = binding.putArray("subjects").addObject().put("kind", "ServiceAccount");
        subject.put("name", name()).put("namespace", templates.target().namespace());
        return List.of(Kind.SERVICE_ACCOUNT.named(name()), role, binding);
    }

    /** Whether the workload or one of its Services would select the pods that the driver adds. */
    boolean isTakenForServer(List<JsonNode> services) {
        JsonNode labels = templates.helperPod(name()).at("/metadata/labels");
        return Stream.concat(
                        Stream.of(templates.workload().json().at("/spec/selector/matchLabels")),
                        services.stream().map(service -> service.at("/spec/selector")))
                .anyMatch(
                        selector ->
                                !selector.isEmpty()
                                        && labels.properties().containsAll(selector.properties()));
    }

    private static void allow(
            ArrayNode rules, Kind kind, String part, String verbs, List<String> names) {
        ObjectNode rule = rules.addObject();
        rule.putArray("apiGroups").add(kind.group());
        rule.putArray("resources").add(kind.resource + part);
        rule.set("verbs", Json.of(verbs.split(" "))).set("resourceNames", Json.of(names));
    }

    /**
     * The Job.
     *
     * @param arguments of {@code catamaran}
     * @param run tells this launch from earlier ones on the same claim
     */
    JsonNode job(List<String> arguments, String run, String timeZone) {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", Resources.text("kubernetes/job.sh"), "job"));
        command.addAll(arguments);
        ObjectNode template = templates.helperPod(name());
        template.withObject("/spec")
                // with Never, a sidecar would keep the pod of a killed driver alive
                .put("restartPolicy", "OnFailure")
                .put("serviceAccountName", name())
                .put("automountServiceAccountToken", true)
                // a driver that is told to end restores the expiry checks
                .put("terminationGracePeriodSeconds", 90);
        ObjectNode driver =
                templates.helperContainer(CONTAINER, templates.target().image(), command, "256Mi");
        mount(template, driver, Workspace.MOUNTED, "work", PodTemplates.claimVolume(name()));
        mount(template, driver, INPUT, "input", PodTemplates.secretVolume(name()));
        // the Role may read no Secret
        Map<String, ?> copy = Map.of("secretName", templates.names().saved(), "optional", true);
        mount(
                template,
                driver,
                Workspace.MOUNTED + Workspace.COPY,
                "saved",
                Map.of("secret", copy));
        PodTemplates.setVariable(driver, "CATAMARAN_JAVA_OPTS", PodTemplates.SHORT_DNS_CACHE);
        PodTemplates.setVariable(
                driver, "CATAMARAN_LEASE_SECONDS", Long.toString(Journal.LEASE_MS / 1000 + 1));
        PodTemplates.setVariable(driver, RUN_VARIABLE, run);
        PodTemplates.setVariable(driver, "TZ", timeZone);
        PodTemplates.setVariable(driver, "XDG_DATA_HOME", Workspace.MOUNTED);
        template.withArray("/spec/containers").add(driver);
        // the image has a version, and the registry may be out of reach
        WorkloadEdits.useLocalImages(template);
        ObjectNode job = Kind.JOB.named(name());
        job.withObject("/metadata/annotations").put(ARGUMENTS, String.join(" ", arguments));
        job.withObject("/spec").put("backoffLimit", RESTARTS).set("template", template);
        return job;
    }
}
