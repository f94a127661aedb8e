package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.StepFailedException.Refused;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.process.GitIgnore;
import dev.catamaran.tool.upgrade.report.ResultsFolder;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a verb of the driver as a Job, from the operator's machine: it shows the Job's progress, and
 * fetches its results. The Job does not depend on this process, and the same command finds it
 * again.
 */
public final class JobLauncher {

    private static final String FILE = DriverJob.INPUT + "/upgrade.yaml";
    private static final String EXIT_LINE = "catamaran-exit-code ";
    private static final String CONTAINER = "--container=" + DriverJob.CONTAINER;
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Lists the files that come back: the newest report, and the final files. */
    private static final String RESULTS =
            "cd %s && { ls -t %s/*/report.html | head -n 1; ls %s/%s-*; find %s -type f; true; } 2>/dev/null"
                    .formatted(
                            Workspace.MOUNTED,
                            Workspace.JOBS,
                            Workspace.JOBS,
                            SecuritySettings.PASSWORD_FILE,
                            Workspace.FINAL);

    private final Path source;
    private final UpgradeFile file;
    private final Kubernetes target;
    private final Kubectl kubectl;
    private final String name;
    private final Consumer<String> progress;
    private final Consumer<String> jobLog;

    /** How many lines of each container's log were shown. */
    private final Map<String, Integer> shown = new HashMap<>();

    /**
     * The end of the verb.
     *
     * @param out its standard output, with the paths of this machine
     */
    public record Result(int exitCode, String out) {}

    /**
     * Runs nothing yet.
     *
     * @param jobLog takes the lines that the Job writes, which have their own time
     */
    public JobLauncher(
            Path source, UpgradeFile file, Consumer<String> progress, Consumer<String> jobLog) {
        this.source = source;
        this.file = file;
        this.target = file.deployment(Kubernetes.class).orElseThrow();
        this.kubectl = new Kubectl(target.context(), target.namespace());
        this.name = new ObjectNames(target.workload()).upgrade();
        this.progress = progress;
        this.jobLog = jobLog;
    }

    /** Whether a verb with this file must be launched, because this process is not the Job. */
    public static boolean isNeeded(UpgradeFile file) {
        return file.deployment(Kubernetes.class).isPresent()
                && System.getenv(DriverJob.RUN_VARIABLE) == null;
    }

    /**
     * Runs a verb to its end.
     *
     * @param verb its words and options, without the file and the login
     * @param token the members' admin token; may be empty
     * @throws Refused if the Job could not be started
     */
    public Result run(List<String> verb, Credentials admin, String token)
            throws IOException, Refused, InterruptedException {
        List<String> arguments = new ArrayList<>(verb);
        Map<String, String> input =
                new HashMap<>(Map.of("upgrade.yaml", SavedText.decode(Files.readAllBytes(source))));
        if (!admin.isNone()) {
            input.put("password", admin.password());
            arguments.add("--from-user=" + admin.user());
            arguments.add("--from-password-file=" + DriverJob.INPUT + "/password");
        }
        if (!token.isEmpty()) {
            input.put("token", token);
            arguments.add("--token-file=" + DriverJob.INPUT + "/token");
        }
        arguments.add(FILE);
        try {
            if (!joinsRunningJob(String.join(" ", arguments))) {
                launch(arguments, input);
            }
        } catch (IOException e) {
            throw refusal(
                    "kubernetes",
                    String.valueOf(e.getMessage()),
                    "make kubectl 1.20 or later work for this cluster, with the rights of the"
                            + " namespace's admin");
        }
        try {
            return follow();
        } catch (IOException e) {
            throw new IOException(e.getMessage() + ". Run the same command to resume", e);
        }
    }

    private boolean joinsRunningJob(String arguments)
            throws IOException, Refused, InterruptedException {
        JsonNode job = kubectl.find(Kind.JOB, name).orElse(null);
        if (job == null) {
            return false;
        }
        String running = job.at("/metadata/annotations").path(DriverJob.ARGUMENTS).asString("");
        if (running.isEmpty()) {
            String evidence = "the driver adds a Job " + name + ", but one of that name exists";
            throw refusal("job-exists", evidence, "remove or rename yours");
        }
        if (running.equals(arguments) && !hasEnded(job)) {
            progress.accept("following the Job " + name + ", which an earlier command started");
            return true;
        }
        Optional<Pod> pod =
                newestPod().filter(one -> !one.isDeleted() && one.runs(DriverJob.CONTAINER));
        if (!hasEnded(job)
                && (pod.isEmpty()
                        || !kubectl.run("logs", CONTAINER, "--tail=1", pod.get().name())
                                .startsWith(EXIT_LINE))) {
            String verb = running.replaceFirst(" --(from-user|token-file).*| " + FILE, "");
            throw refusal(
                    "job-running",
                    "the Job %s still runs: catamaran %s".formatted(name, verb),
                    "follow it with that command, or stop it with " + stopCommand());
        }
        remove();
        return false;
    }

    private static boolean hasEnded(JsonNode job) {
        return Json.hasCondition(job, "Failed|Complete");
    }

    private String stopCommand() {
        return "kubectl -n %s delete job %s".formatted(target.namespace(), name);
    }

    private void launch(List<String> arguments, Map<String, String> input)
            throws IOException, Refused, InterruptedException {
        // kubectl before 1.20 could not remove the Job's rights and login afterwards
        remove(List.of(Kind.JOB));
        Workload workload = kubectl.workload(target);
        DriverJob job = new DriverJob(new PodTemplates(workload, target, file.addresses()));
        List<JsonNode> own = workload.ownServices(kubectl.list(Kind.SERVICE));
        if (job.isTakenForServer(own)) {
            throw refusal(
                    "driver-pod",
                    "with pod-labels, the driver's pods would be selected as servers",
                    "leave out the labels that the workload and its Services select, in " + source);
        }
        List<String> configMaps =
                new ArrayList<>(FinalFiles.ForGit.referred(workload.template(), "configMap"));
        for (TargetPlugins plugins : file.targets()) {
            PluginVolume volume = new PluginVolume(target.workload(), plugins);
            configMaps.addAll(volume.parts());
            Path directory = source.toAbsolutePath().resolveSibling(".").normalize();
            List<Finding> faults = volume.upload(kubectl, directory);
            if (!faults.isEmpty()) {
                throw StepFailedException.of("the driver cannot start", faults);
            }
        }
        List<String> services = own.stream().map(Json::name).toList();
        boolean addsContainers =
                (file.packetFilter() || file.replacement().stopsCluster())
                        && kubectl.mayAddEphemeralContainers();
        List<String> images = new ArrayList<>(file.via());
        file.then().forEach(next -> images.add(next.release()));
        List<JsonNode> objects =
                new ArrayList<>(job.rights(services, images, addsContainers, configMaps));

        objects.add(Json.secret(name, input));
        // first and apart, because kubectl goes on after an object that is refused
        kubectl.apply(objects, false);
        JsonNode driver =
                job.job(arguments, UUID.randomUUID().toString(), ZoneId.systemDefault().getId());
        ObjectNode spec = driver.withObject("/spec/template/spec");
        // the driver has its own account, and the servers' may be what holds the pull secrets
        (target.isDeployment()
                        ? kubectl.podOfDeployment(target.workload())
                        : kubectl.find(Kind.POD, target.workload() + "-0"))
                .map(pod -> pod.path("spec").get("imagePullSecrets"))
                .ifPresent(secrets -> spec.set("imagePullSecrets", secrets));
        // the driver's claim may be bound to a node that was chosen without this affinity
        boolean namesNodes = spec.path("affinity").findValue("matchFields") != null;
        Optional<JsonNode> claim = kubectl.find(Kind.CLAIM, name);
        if (claim.isPresent() && (namesNodes || !PodTemplates.isHelper(claim.get()))) {
            spec.remove("affinity");
        }
        try {
            kubectl.apply(List.of(Json.pod(name, driver.at("/spec/template"))), true);
            if (!kubectl.hasClaim(name)) {
                kubectl.apply(List.of(job.claim(name)), false);
            }
        } catch (IOException e) {
            remove();
            String why =
                    "the driver's pod or PersistentVolumeClaim is not admitted: " + e.getMessage();
            throw refusal("driver-pod", why, "raise that quota, or let the policy allow it");
        }
        kubectl.apply(List.of(driver), false);
        progress.accept(
                "started the Job %s, which goes on if this command ends. To stop it: %s"
                        .formatted(name, stopCommand()));
    }

    private Result follow() throws IOException, Refused, InterruptedException {
        long waitingSince = Ticker.SYSTEM.nowMs();
        while (true) {
            Optional<JsonNode> job = kubectl.find(Kind.JOB, name);
            if (job.isEmpty() || hasEnded(job.get())) {
                remove();
                throw new IOException("the Job %s was deleted or has failed".formatted(name));
            }
            Optional<Pod> pod = newestPod();
            if (pod.filter(one -> !one.isDeleted() && one.runs(DriverJob.CONTAINER)).isPresent()) {
                OptionalInt exitCode = showLog(pod.get());
                if (exitCode.isPresent()) {
                    Result result = new Result(exitCode.getAsInt(), fetch(pod.get()));
                    remove();
                    return result;
                }
                waitingSince = Ticker.SYSTEM.nowMs();
            } else {
                boolean late =
                        Ticker.SYSTEM.nowMs() - waitingSince > file.times().start().toMillis();
                if (shown.isEmpty() && !mayHaveRun(job.get(), pod)) {
                    if (late || pod.filter(one -> one.isStuck() || one.cannotPull()).isPresent()) {
                        giveUp(pod);
                    }
                } else if (late) {
                    throw new IOException(
                            "the driver's pod was lost, and the next one does not start: %s. The Job stays, and resumes by itself once its claim %s is free and a node has room"
                                    .formatted(
                                            pod.map(Pod::problem).orElse("there is none yet"),
                                            name));
                }
            }
            Ticker.SYSTEM.pause(POLL);
        }
    }

    /** Such a Job may have left a server stopped, so it must not be deleted. */
    static boolean mayHaveRun(JsonNode job, Optional<Pod> pod) {
        return job.at("/status/failed").asInt(0) > 0
                || pod.filter(one -> one.isDeleted() || one.hasCrashed(DriverJob.CONTAINER))
                        .isPresent();
    }

    private void giveUp(Optional<Pod> pod) throws IOException, Refused, InterruptedException {
        String forbidden = "a quota or policy forbids it; see kubectl get events";
        String why = "the driver's pod does not start: " + pod.map(Pod::problem).orElse(forbidden);
        remove();
        // it holds nothing, and would keep its class for the next attempt
        Optional<JsonNode> claim = kubectl.find(Kind.CLAIM, name);
        if (claim.isPresent() && Json.text(claim.get(), "/status/phase").equals("Pending")) {
            kubectl.run("delete", Kind.CLAIM.resource, name);
        }
        String remedy =
                "correct image, or for an unbound claim storage-class and storage-size, in "
                        + source;
        throw refusal("driver-pod", why, remedy);
    }

    private Optional<Pod> newestPod() throws IOException, InterruptedException {
        String pods = kubectl.run("get", "pods", "--selector=job-name=" + name, "--output=json");
        return Json.list(Json.parse(pods), "/items").stream()
                .max(Comparator.comparing(pod -> Json.text(pod, "/metadata/creationTimestamp")))
                .map(Pod::new);
    }

    /** Shows a pod's log until the verb has ended, or the pod or the connection. */
    private OptionalInt showLog(Pod pod) throws IOException {
        ProcessBuilder command = kubectl.command("logs", CONTAINER, "--follow", pod.name());
        Process logs = command.redirectError(Redirect.DISCARD).start();
        try (BufferedReader lines = logs.inputReader(UTF_8)) {
            String run = pod.name() + "/" + pod.restarts(DriverJob.CONTAINER);
            int number = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.matches(EXIT_LINE + "\\d{1,3}")) {
                    return OptionalInt.of(Integer.parseInt(line.substring(EXIT_LINE.length())));
                }
                if (++number > shown.getOrDefault(run, 0)) {
                    shown.put(run, number);
                    jobLog.accept(line.replace(FILE, source.toString()));
                }
            }
            return OptionalInt.empty();
        } finally {
            logs.destroy();
        }
    }

    /** Copies the results to this machine, and returns the verb's output. */
    private String fetch(Pod pod) throws IOException, InterruptedException {
        ResultsFolder folder =
                new ResultsFolder(source.toAbsolutePath().resolveSibling(target.dir()).normalize());
        // nothing is for Git until all files are here
        GitIgnore.protect(folder.root(), List.of());
        String printOut =
                "cat %s/runs/$%s/out".formatted(Workspace.MOUNTED, DriverJob.RUN_VARIABLE);
        String out = inPod(pod, printOut);
        Stream<String> listed = inPod(pod, RESULTS).lines();
        for (String result : listed.filter(line -> line.matches("\\w+(/\\w[\\w.-]*)+")).toList()) {
            String path = Workspace.MOUNTED + "/" + result;
            out = replacePath(out, path, folder.save(result, inPod(pod, "cat " + path)));
        }
        folder.removeOutdatedManifest();
        folder.protect(progress);
        return replacePath(out, FILE, source);
    }

    private static String replacePath(String out, String inPod, Path here) {
        String quoted = Json.of(here.toString()).toString();
        String escaped = quoted.substring(1, quoted.length() - 1);
        return out.replace(inPod, out.startsWith("{") ? escaped : here.toString());
    }

    private String inPod(Pod pod, String script) throws IOException, InterruptedException {
        return kubectl.run("exec", pod.name(), CONTAINER, "--", "sh", "-c", script);
    }

    /** Removes the Job with its rights and its copy of the login. */
    private void remove() throws IOException, InterruptedException {
        remove(DriverJob.TEMPORARY);
    }

    private void remove(List<Kind> kinds) throws IOException, InterruptedException {
        String resources =
                kinds.stream().map(kind -> kind.resource).collect(Collectors.joining(","));
        kubectl.run("delete", resources, name, "--ignore-not-found", "--cascade=foreground");
    }

    private static Refused refusal(String check, String evidence, String remedy) {
        return StepFailedException.of(
                "the driver cannot start", List.of(new Finding("", check, evidence, remedy)));
    }
}
