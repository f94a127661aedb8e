package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.container.DefinitionFindings;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.port.OwnDefinition;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Checks the template that the operator has applied against a pod that works. Where it can, it
 * tries the template: a pod without a server shows its variables and plugins, and its probes are
 * sent.
 */
record KubernetesHandover(ApiClient api, PlatformContext context, Kubernetes target)
        implements OwnDefinition {

    /** The nodes have the images, so a pod that takes longer waits for a missing object. */
    private static final Duration PROBE_POD_LIMIT = Duration.ofSeconds(90);

    /** Nacos 3.x can take this long to start on a busy node. */
    private static final long START_SECONDS = 180;

    private static final List<String> CURL =
            List.of("curl", "-gskm10", "--noproxy", "*", "-o", "/dev/null", "-w", "%{http_code}");

    private Waiter waiter() {
        return Waiter.of(api, context);
    }

    private Workload observed() throws IOException, InterruptedException {
        Workload workload = api.workload(target);
        waiter().untilObserved(workload, workload.json());
        return api.workload(target);
    }

    @Override
    public boolean blocksRestart() throws IOException, InterruptedException {
        return RolloutHold.isOpen(api.workload(target)) && observed().hasOutdatedPods();
    }

    @Override
    public Result check(Set<String> accepted) throws IOException, InterruptedException {
        String files = FinalFiles.path(target, FinalFiles.ForGit.FOLDER);
        String remedy =
                "apply the files in %s, as \"Hand over\" in docs/runbooks/kubernetes.md describes"
                        .formatted(files);
        Workload workload = observed();
        boolean isOpen = RolloutHold.isOpen(workload);
        boolean lacksFiles = isOpen && !RolloutHold.isApplied(workload);
        DefinitionFindings findings =
                new DefinitionFindings("the " + workload.kind().title, remedy, accepted);
        if (api.hasBudget(target.workload())) {
            return refusal("begun", "the upgrade has not ended", "finish it, or roll it back");
        }
        if (!workload.hasOutdatedPods()) {
            if (lacksFiles) {
                findings.question(
                        NOT_APPLIED,
                        "is as the driver has left it, so your next sync could restart its pods"
                                + " without protection");
            }
            return new Result(findings.all(), List.of(), false);
        }
        if (!isOpen && !Json.text(workload.strategy(), "/type").equals("OnDelete")) {
            return refusal(
                    "rollout",
                    "Kubernetes is replacing the pods by itself",
                    "wait until that has ended");
        }
        List<Pod> pods = api.pods(context.file().addresses());
        Optional<Pod> working =
                pods.stream()
                        .filter(Pod::passesProbes)
                        .min(Comparator.comparing(workload::isOfTemplate));
        if (workload.nacos().isMissingNode()
                || workload.replicas() != context.file().nodes().size()) {
            findings.refuse(
                    "definition-broken",
                    "must keep %d replicas, and the container %s"
                            .formatted(context.file().nodes().size(), target.container()));
        } else if (working.isPresent()) {
            compare(workload, working.get(), findings);
        }
        String partial =
                "your tool has applied none of the changes in %s. The pods keep them only because"
                    + " that tool leaves unknown fields alone, and a new installation would lack"
                    + " them";
        return new Result(
                findings.all(), lacksFiles ? List.of(partial.formatted(files)) : List.of(), true);
    }

    private static Result refusal(String check, String evidence, String remedy) {
        return new Result(List.of(new Finding("", check, evidence, remedy)), List.of(), false);
    }

    private void compare(Workload next, Pod pod, DefinitionFindings findings)
            throws IOException, InterruptedException {
        PodTemplates templates = new PodTemplates(next, target, context.file().addresses());
        HelperPods helpers =
                new HelperPods(api, new Waiter(api, PROBE_POD_LIMIT, context.ticker()), templates);
        boolean sameImage = helpers.runsImageOfTemplate(pod);
        if (!sameImage) {
            findings.otherImage(Json.text(next.nacos(), "/image"), pod.image(target.container()));
        }
        if (!next.mountsDataOf(pod)) {
            findings.otherData();
        }
        tryProbes(next, pod, findings);
        if (!sameImage) {
            return;
        }
        ContainerShell running = api.shell(pod.name(), target.container());
        var variables = api.variables(pod.name(), target.container());
        // the pod without a server mounts neither claims nor peer-finder
        List<String> unseen =
                Json.list(next.nacos(), "/volumeMounts").stream()
                        .filter(mount -> next.isClaim(mount) || next.isPeerFinder(mount))
                        .map(Workload::mountPath)
                        .toList();
        List<String> plugins =
                running.pluginFiles().stream()
                        .filter(jar -> unseen.stream().noneMatch(Path.of(HOME, jar)::startsWith))
                        .toList();
        context.log().accept("  starting a pod from the template, without its server");
        try {
            helpers.withProbe(
                    templates.withoutServer(),
                    probe -> {
                        findings.compareVariables(
                                variables, api.variables(probe.name(), target.container()));
                        findings.comparePlugins(
                                plugins, api.shell(probe.name(), target.container()).pluginFiles());
                        return probe;
                    });
        } catch (IOException e) {
            findings.question(
                    "definition-broken",
                    "gives a pod that does not start, which may lack a Secret or ConfigMap: "
                            + e.getMessage());
        }
    }

    private void tryProbes(Workload next, Pod pod, DefinitionFindings findings)
            throws IOException, InterruptedException {
        JsonNode running = Json.container(pod.json(), target.container());
        for (String name : PodTemplates.PROBES) {
            JsonNode probe = next.nacos().path(name);
            if (!probe.equals(running.path(name))) {
                failure(probe, next, pod)
                        .map(why -> "has a %s that %s fails: %s".formatted(name, pod.name(), why))
                        .ifPresent(evidence -> findings.refuse("definition-probe", evidence));
            }
        }
        long allowed = secondsToStart(next.nacos());
        if (allowed < Math.min(START_SECONDS, secondsToStart(running))) {
            findings.question(
                    "definition-probe",
                    "has probes that kill a server unless it starts within %d s"
                            .formatted(allowed));
        }
    }

    private Optional<String> failure(JsonNode probe, Workload next, Pod pod)
            throws IOException, InterruptedException {
        JsonNode call = probe.path("httpGet");
        if (call.isObject()) {
            String path = "/" + Json.text(call, "/path").replaceFirst("^/", "");
            String server = ApiClient.inUrl(pod.ip()) + ":" + next.portNumber(call.path("port"));
            List<String> curl = new ArrayList<>(CURL);
            curl.add(call.path("scheme").asString("HTTP") + "://" + server + path);
            for (JsonNode header : call.path("httpHeaders")) {
                curl.add("-H");
                curl.add(Json.text(header, "/name") + ": " + Json.text(header, "/value"));
            }
            String status = context.programs().ask(curl, CommandProcess.Input.NONE).out().strip();
            // a query may hold a token
            String answer =
                    path.replaceFirst("\\?.*", "")
                            + (status.matches("0*") ? " gets no answer" : " answers " + status);
            return Optional.of(answer).filter(any -> !status.matches("[23]\\d\\d"));
        }
        List<String> command =
                probe.at("/exec/command").valueStream().map(JsonNode::asString).toList();
        String script = Bash.line(command) + " >/dev/null 2>&1 || echo failed";
        boolean fails =
                !command.isEmpty()
                        && !api.shell(pod.name(), target.container()).text(script).isBlank();
        return Optional.of("its command ends with an error").filter(any -> fails);
    }

    /** How long the kubelet lets a container fail its probes after its start. */
    static long secondsToStart(JsonNode container) {
        JsonNode probe =
                container.path(container.has("startupProbe") ? "startupProbe" : "livenessProbe");
        return probe.isMissingNode()
                ? Long.MAX_VALUE
                : probe.path("initialDelaySeconds").asLong(0)
                        + probe.path("periodSeconds").asLong(10)
                                * probe.path("failureThreshold").asLong(3);
    }

    @Override
    public void complete() throws IOException, InterruptedException {
        Workload workload = observed();
        if (workload.hasOutdatedPods()) {
            throw new IOException(
                    "the template has changed again, so the handover stays open. Run the same"
                            + " command again");
        }
        new RolloutHold(api, waiter(), workload).release();
        api.giveUpFields(workload);
    }
}
