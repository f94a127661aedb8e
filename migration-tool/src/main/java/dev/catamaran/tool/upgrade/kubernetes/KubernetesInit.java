package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.NewFile;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.Resources;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Reads a running StatefulSet through kubectl, and writes its upgrade file. */
public record KubernetesInit(
        String statefulSet,
        Optional<String> namespace,
        String image,
        String nacos2Image,
        List<String> via)
        implements NewFile.Source {

    @Override
    public Finding unreadable(IOException failure) {
        return new Finding(
                "",
                "kubernetes",
                String.valueOf(failure.getMessage()),
                "make kubectl get statefulset %s work, and name its namespace with --namespace"
                        .formatted(statefulSet));
    }

    @Override
    public String text(List<Finding> findings) throws IOException, InterruptedException {
        Kubectl kubectl = Kubectl.current(namespace);
        if (kubectl.find(Kind.STATEFUL_SET, statefulSet).isEmpty()
                && kubectl.find(Kind.DEPLOYMENT, statefulSet).isPresent()) {
            findings.add(
                    new Finding(
                            "",
                            "unsupported",
                            statefulSet
                                    + " is a Deployment, and the driver manages only StatefulSets",
                            Finding.OTHER_WAYS));
            return "";
        }
        JsonNode set = kubectl.get(Kind.STATEFUL_SET, statefulSet);
        if (kubectl.find(Kind.DISRUPTION_BUDGET, new ObjectNames(statefulSet).upgrade())
                .isPresent()) {
            findings.add(
                    new Finding(
                            "",
                            "begun",
                            "the driver has changed this StatefulSet already",
                            "go on with the upgrade file that it began with"));
            return "";
        }
        Workload workload = new Workload(set, nacosContainer(set));
        Kubernetes target =
                new Kubernetes(
                        kubectl.context(),
                        kubectl.namespace(),
                        statefulSet,
                        workload.container(),
                        "",
                        "",
                        image,
                        nacos2Image);
        // --accept is given later, to upgrade check
        findings.addAll(
                WorkloadFindings.of(workload, target, kubectl, WorkloadFindings.ACCEPTABLE));
        if (findings.stream().anyMatch(finding -> finding.check().equals("no-cluster"))) {
            return "";
        }
        String port = workload.variable("NACOS_APPLICATION_PORT");
        List<String> nodes =
                workload.isSingleServer()
                        ? List.of(
                                "%s-0.%s:%s"
                                        .formatted(
                                                statefulSet,
                                                kubectl.namespace(),
                                                port.isEmpty() ? "8848" : port))
                        : nodes(
                                workload,
                                inFirstPod(kubectl, workload, "cat " + HOME + "/conf/cluster.conf"),
                                findings);
        // the jar names its parts in plain text
        String part =
                inFirstPod(
                        kubectl,
                        workload,
                        "grep -ao 'lib/nacos-core-[0-9][.]' %s/%s | head -n 1"
                                .formatted(HOME, ServerJar.PATH));
        Way way = Way.of(nodes.size(), part.strip().replace("lib/nacos-core-", ""));
        Finding.ofVia(way, via).ifPresent(findings::add);
        if (!findings.isEmpty()) {
            return "";
        }
        String contextPath = workload.variable("SERVER_SERVLET_CONTEXTPATH");
        String text =
                Resources.text("kubernetes/upgrade.yaml")
                        .formatted(
                                Json.of(kubectl.context()),
                                Json.of(kubectl.namespace()),
                                Json.of(statefulSet),
                                Json.of(workload.container()),
                                Json.of(image),
                                Json.of(nacos2Image),
                                nodes.stream()
                                        .map(node -> "  - {address: " + Json.of(node) + "}\n")
                                        .collect(Collectors.joining()));
        PodTemplates templates = new PodTemplates(workload, target, nodes);
        return text
                + way.settings(
                        templates.companionAddress(),
                        contextPath.isEmpty() ? "/nacos" : contextPath,
                        via,
                        false);
    }

    private String inFirstPod(Kubectl kubectl, Workload workload, String script)
            throws IOException, InterruptedException {
        return kubectl.run(
                "exec",
                statefulSet + "-0",
                "--container=" + workload.container(),
                "--",
                "sh",
                "-c",
                script);
    }

    /** The container with variables of the Nacos image; else the first. */
    static String nacosContainer(JsonNode set) {
        List<JsonNode> containers = Json.list(set, "/spec/template/spec/containers");
        return Json.text(
                containers.stream()
                        .filter(
                                one ->
                                        Json.list(one, "/env").stream()
                                                .anyMatch(
                                                        entry ->
                                                                Json.text(entry, "/name")
                                                                        .matches(
                                                                                "NACOS_SERVERS|PREFER_HOST_MODE")))
                        .findFirst()
                        .orElse(containers.get(0)),
                "/name");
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
        if (!pods.equals(
                new ObjectNames(workload.name())
                        .pods(workload.replicas()).stream().sorted().toList())) {
            findings.add(
                    new Finding(
                            "",
                            "member-list",
                            "cluster.conf has %s, not the DNS name of each of the %d pods"
                                    .formatted(nodes, workload.replicas()),
                            "a new pod gets a new address, so list the pods by name, with"
                                    + " PREFER_HOST_MODE=hostname"));
        }
        return nodes;
    }
}
