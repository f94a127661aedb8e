package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.NewFile;
import dev.catamaran.tool.upgrade.file.CommonKeys;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.route.NewRoute;
import dev.catamaran.tool.upgrade.traffic.AccessLogScript;
import dev.catamaran.tool.upgrade.traffic.DelayWrites;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Reads a running StatefulSet or Deployment through kubectl, and writes its upgrade file. */
public record KubernetesInit(
        String name,
        boolean isDeployment,
        Optional<String> namespace,
        String image,
        NewRoute route,
        boolean offline)
        implements NewFile.Source {
    /** Prints the release, since the server's jar names its parts in plain text. */
    static final String PRINT_CORE_JAR =
            "grep -ao 'lib/nacos-core-[0-9][.][0-9][0-9]*[.][0-9][0-9]*' %s/%s | head -n 1 | cut -d- -f3"
                    .formatted(HOME, ServerJar.PATH);

    @Override
    public Finding unreadable(IOException failure) {
        String remedy =
                "check the name %s and its --namespace with kubectl get statefulsets,deployments,"
                        + " and check that you may run kubectl exec there";
        return Finding.of("", "kubernetes", failure, remedy.formatted(name));
    }

    @Override
    public String text(List<Finding> findings) throws IOException, InterruptedException {
        return text(findings, new ArrayList<>());
    }

    @Override
    public String text(List<Finding> findings, List<String> notes)
            throws IOException, InterruptedException {
        Kubectl kubectl = Kubectl.current(namespace);
        Kind kind = isDeployment ? Kind.DEPLOYMENT : Kind.STATEFUL_SET;
        Kind other = isDeployment ? Kind.STATEFUL_SET : Kind.DEPLOYMENT;
        if (!kubectl.has(kind, name) && kubectl.has(other, name)) {
            String remedy =
                    "name it with catamaran upgrade init --" + other.title.toLowerCase(Locale.ROOT);
            findings.add(new Finding("", "unsupported", name + " is a " + other.title, remedy));
            return "";
        }
        JsonNode set = kubectl.get(kind, name);
        if (kubectl.hasBudget(name)) {
            String evidence = "the driver has changed this " + kind.title + " already";
            String remedy = "use the upgrade file with which that upgrade began";
            findings.add(new Finding("", "begun", evidence, remedy));
            return "";
        }
        Workload workload = new Workload(set, nacosContainer(set));
        Kubernetes target =
                new Kubernetes(
                        kubectl.context(),
                        kubectl.namespace(),
                        name,
                        isDeployment,
                        workload.container(),
                        "",
                        "",
                        "",
                        image,
                        route.target(),
                        Map.of(),
                        Map.of(),
                        TargetPlugins.NONE,
                        true);
        String first = name + "-0";
        if (workload.nacos().has("envFrom") || workload.nacos().findValue("valueFrom") != null) {
            String environ = kubectl.exec(target, first, Workload.PRINT_VARIABLES);
            workload = workload.withVariables(Workload.parseVariables(environ));
        }
        String release = kubectl.exec(target, first, PRINT_CORE_JAR);
        if (release.isBlank()) {
            findings.add(ContainerSettings.ownBuild("", "the container " + workload.container()));
            return "";
        }
        for (Finding finding : WorkloadFindings.of(workload, target, kubectl, offline, Set.of())) {
            // --accept is given later, but a NetworkPolicy could keep the check from saying so
            if (WorkloadFindings.ACCEPTABLE.contains(finding.check())) {
                notes.add(
                        "Before the check: %s. To go on, %s."
                                .formatted(finding.evidence(), finding.remedy()));
            } else {
                findings.add(finding);
            }
        }
        if (findings.stream().anyMatch(finding -> finding.check().equals("no-cluster"))) {
            return "";
        }
        String port = workload.variable("NACOS_APPLICATION_PORT");
        String single = first + "." + kubectl.namespace() + ":" + (port.isEmpty() ? "8848" : port);
        String readList = "cat " + HOME + "/conf/cluster.conf";
        List<String> nodes =
                workload.isSingleServer()
                        ? List.of(single)
                        : nodes(workload, kubectl.exec(target, first, readList), findings);

        Strategy strategy = Strategy.of(nodes.size(), release, offline);
        // only the check may start a pod to look into an image
        route.plan(strategy, release.strip(), NacosReleases::inName, findings);
        if (!findings.isEmpty()) {
            return "";
        }
        StringBuilder list = new StringBuilder();
        nodes.forEach(node -> list.append("  - {address: " + Json.of(node) + "}\n"));
        String text =
                Resources.text("kubernetes/upgrade.yaml")
                        .formatted(
                                Json.of(kubectl.context()),
                                Json.of(kubectl.namespace()),
                                kind.title.toLowerCase(Locale.ROOT),
                                Json.of(name),
                                Json.of(workload.container()),
                                Json.of(image),
                                Json.of(route.target()),
                                list);
        String companion = new PodTemplates(workload, target, nodes).companionAddress();
        String contextPath = workload.variable("SERVER_SERVLET_CONTEXTPATH");
        String path = contextPath.isEmpty() ? "/nacos" : contextPath;
        AccessLog.Source logs =
                node -> kubectl.exec(target, Kubernetes.pod(node), AccessLogScript.of(path));
        return text + CommonKeys.text(strategy, companion, path) + DelayWrites.setting(nodes, logs);
    }

    /** The container with variables of the Nacos image; else the first. */
    static String nacosContainer(JsonNode set) {
        List<JsonNode> containers = Json.list(set, "/spec/template/spec/containers");
        Optional<JsonNode> nacos = containers.stream().filter(KubernetesInit::isNacos).findFirst();
        return Json.text(nacos.orElse(containers.get(0)), "/name");
    }

    private static boolean isNacos(JsonNode container) {
        return Json.text(container, "/image").contains("nacos-server")
                || Json.names(container, "/env").stream()
                        .anyMatch(name -> name.matches("NACOS_SERVERS|PREFER_HOST_MODE"));
    }

    /** The addresses of a {@code cluster.conf}, which must name each pod once. */
    static List<String> nodes(Workload workload, String clusterConf, List<Finding> findings) {
        List<String> nodes =
                clusterConf
                        .lines()
                        .map(line -> line.replaceFirst("#.*", "").strip())
                        .filter(line -> !line.isEmpty())
                        .map(line -> Member.parse(line).map(Member::toString).orElse(line))
                        .sorted()
                        .toList();
        List<String> pods =
                nodes.stream().map(node -> node.replaceFirst("\\..*", "")).sorted().toList();
        List<String> expected = new ObjectNames(workload.name()).pods(workload.replicas());
        if (!pods.equals(expected.stream().sorted().toList())) {
            String evidence =
                    "cluster.conf has %s, not the DNS name of each of the %d pods"
                            .formatted(nodes, workload.replicas());
            String remedy =
                    "a new pod gets a new address, so list the pods by name, with"
                            + " PREFER_HOST_MODE=hostname";
            findings.add(new Finding("", "member-list", evidence, remedy));
        }
        return nodes;
    }
}
