package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.companion.AuthSecretSeed;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.live.SchemaAnswer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.platform.NodeSettings;
import dev.catamaran.tool.upgrade.platform.PluginJars;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.Ssh;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks every host, and copies Catamaran and Nacos 2.x there, since the checks of settings,
 * database and ports run on the node. A host that fails is left out of the later checks.
 *
 * @param later the releases of the route's later jobs, as far as they can be read
 * @param javaArchives the Javas that the operator has named for the hosts
 * @param hasLogin whether the operator gave an admin's login
 * @param accepted the settings whose loss the operator accepts
 */
record HostsCheck(
        List<RemoteHost> nodes,
        Path archive,
        PluginJars plugins,
        List<String> later,
        List<Path> javaArchives,
        boolean hasLogin,
        Set<String> accepted,
        Consumer<String> log) {

    CheckResult run(ClusterState cluster, int instances) throws IOException, InterruptedException {
        List<Finding> findings = new ArrayList<>();
        boolean staged = nodes.get(0).file().hasMembers();
        Optional<String> target = Nacos2Archive.release(archive, staged, findings);
        List<String> releases = target.stream().toList();
        List<JavaRuntime> javas = JavaRuntime.available(javaArchives, findings);
        Optional<Programs> programs =
                findings.isEmpty()
                        ? Optional.of(new Programs(Nacos2Archive.open(archive), javas))
                        : Optional.empty();
        Map<RemoteHost, Facts> reached = new LinkedHashMap<>();
        Map<String, NodeSettings> settings = new LinkedHashMap<>();
        String salt = UUID.randomUUID().toString();
        CheckResult databases = CheckResult.NOTHING;
        for (NodeResult result :
                Parallel.map(
                        nodes,
                        nodes.size(),
                        node -> check(node, cluster, releases, programs, salt))) {
            findings.addAll(result.findings());
            databases = databases.and(result.database());
            if (result.settings().isPresent()) {
                settings.put(result.node().host().address(), result.settings().get());
                reached.put(result.node(), result.facts());
            }
        }
        int connections =
                reached.values().stream().mapToInt(facts -> facts.number("connections")).sum();
        int heapMb = staged ? HostFindings.memberHeapMb(connections, nodes.size(), instances) : 0;
        reached.forEach(
                (node, facts) ->
                        findings.addAll(
                                HostFindings.ofCapacity(
                                        node.host(), facts, node.hasCompanion(), heapMb)));
        log.accept("  checking the ports between the nodes");
        findings.addAll(PortsCheck.run(reached, cluster));
        boolean toNacos3 = target.filter(cluster::awaitsFirstNacos3).isPresent();
        if (toNacos3 || later.stream().anyMatch(cluster::awaitsFirstNacos3)) {
            reached.forEach(
                    (node, facts) ->
                            HostFindings.ofConsole(node.host(), facts).ifPresent(findings::add));
        }
        if (toNacos3 && findings.isEmpty()) {
            shareSecretSeed().ifPresent(findings::add);
        }
        return CheckResult.of(findings)
                .and(databases)
                .and(NodeSettings.judge(settings, hasLogin, toNacos3, accepted))
                .and(CheckResult.ofReleases(releases));
    }

    /** The first node keeps the seed that it has, so a check that is cut off changes no other's. */
    private Optional<Finding> shareSecretSeed() throws InterruptedException {
        String seed = AuthSecretSeed.random();
        for (RemoteHost node : nodes) {
            try {
                if (node.equals(nodes.get(0))) {
                    seed = AuthSecretSeed.withChoice(node.saveSecretSeed(seed, false), accepted);
                }
                node.saveSecretSeed(seed, true);
            } catch (IOException e) {
                String remedy = "repair that, and run the check again";
                return Optional.of(Finding.of(node.host().address(), "node-unusable", e, remedy));
            }
        }
        return Optional.empty();
    }

    /** What the hosts get, besides Catamaran and the plugins. */
    private record Programs(SoftwareArchive target, List<JavaRuntime> javas) {}

    /** What one host has shown. It has no settings if the check ended before they were read. */
    private record NodeResult(
            RemoteHost node,
            Facts facts,
            Optional<NodeSettings> settings,
            List<Finding> findings,
            CheckResult database) {}

    private NodeResult check(
            RemoteHost node,
            ClusterState cluster,
            List<String> releases,
            Optional<Programs> programs,
            String salt)
            throws InterruptedException {
        String address = node.host().address();
        log.accept("  checking " + address);
        List<Finding> findings = new ArrayList<>();
        Facts facts = Facts.parse("");
        CheckResult database = CheckResult.NOTHING;
        Optional<NodeSettings> settings = Optional.empty();
        try {
            Stream<String> homes = releases.stream().map("nacos-"::concat);
            Stream<String> action = Stream.concat(Stream.of("facts", "nacos2"), homes);
            Output output = node.ask(action.toArray(String[]::new));
            facts = Facts.parse(output.out());
            NodeState state = cluster.node(address);
            boolean runsOldRelease =
                    node.file().hasMembers()
                            ? state.runs(Software.NACOS_1)
                            : state.release().isPresent()
                                    && !releases.isEmpty()
                                    && !releases.contains(state.version());
            findings.addAll(
                    output.exitCode() == 0
                            ? HostFindings.ofAccess(node.host(), facts, runsOldRelease)
                            : List.of(unreachable(address, node.host().ssh(), output)));
            if (findings.isEmpty() && programs.isPresent()) {
                node.installJava(facts, programs.get().javas(), log).ifPresent(findings::add);
            }
            if (findings.isEmpty() && programs.isPresent()) {
                node.install(facts, programs.get().target(), plugins, log);
                Output report = node.ask("settings", "--salt", salt, "--json");
                settings = Optional.of(answer(report, NodeSettings.class));
                findings.addAll(HostFindings.ofOtherStarters(node.host(), facts, accepted));
                findings.addAll(HostFindings.ofSuccessor(node.host(), facts, accepted));
                List<String> ahead = releases.stream().filter(state::runsBefore).toList();
                boolean getsMember = node.file().hasMembers() && runsOldRelease;
                findings.addAll(
                        HostFindings.ofEarlierAttempt(node.host(), facts, ahead, getsMember));
                tryUnit(node).ifPresent(findings::add);
                boolean derby = Boolean.TRUE.equals(settings.get().derby());
                if (settings.get().findings().isEmpty()) {
                    HostFindings.ofStore(node.host(), facts, derby).ifPresent(findings::add);
                }
                if (!derby && settings.get().extensions().database().isEmpty()) {
                    database = checkDatabase(node, facts, releases.get(0));
                }
            }
        } catch (IOException e) {
            String remedy = "repair that, and run the check again";
            findings.add(Finding.of(address, "node-unusable", e, remedy));
        }
        return new NodeResult(node, facts, settings, findings, database);
    }

    /** SELinux can deny a unit what it allows a login. */
    private static Optional<Finding> tryUnit(RemoteHost node)
            throws IOException, InterruptedException {
        boolean inPlace = node.file().hosts().orElseThrow().inPlace();
        if (node.host().unit().equals(Hosts.NONE) || (inPlace && !node.hasCompanion())) {
            return Optional.empty();
        }
        Output output = node.ask("try-unit");
        String evidence = "systemd was asked to run Catamaran from a unit, and " + output.error();
        String remedy =
                "name a dir and a java that units may use, such as below /opt. With"
                        + " SELinux, ausearch -m avc shows what was denied";
        return new Finding(node.host().address(), "unit-start", evidence, remedy)
                .when(output.exitCode() != 0);
    }

    /** One node at a time, since all try their rights in the same database. */
    private synchronized CheckResult checkDatabase(RemoteHost node, Facts facts, String target)
            throws IOException, InterruptedException {

        String to = "--to=" + NacosReleases.schemaVersion(NacosReleases.version(target));
        Output answer = node.ask("schema", "check", "--json", to, "--digests");
        int dumpMb = node.equals(nodes.get(0)) ? SchemaAnswer.dumpMb(answer) : 0;
        return SchemaAnswer.of(node.host().address(), answer)
                .and(
                        CheckResult.of(
                                HostFindings.ofDisk(node.host(), facts, dumpMb).stream().toList()));
    }

    static Finding unreachable(String address, String destination, Output output) {
        return new Finding(
                address,
                "ssh",
                "%s fails: %s"
                        .formatted(
                                destination.isEmpty()
                                        ? "a shell on this machine"
                                        : "ssh " + destination,
                                output.error()),
                output.exitCode() != Ssh.NOT_CONNECTED
                        ? "the node needs Linux, and an ssh user who may run bash"
                        : "make that ssh command work. Ports, keys and jump hosts come from your"
                                + " ssh configuration, or from --ssh-config");
    }

    /** The JSON that a verb printed, after whatever the login's profile did. */
    static <T> T answer(Output output, Class<T> type) throws IOException {
        int start = ("\n" + output.out()).indexOf("\n{");
        try {
            if (start >= 0) {
                return JsonMapper.shared().readValue(output.out().substring(start), type);
            }
        } catch (JacksonException e) {
            throw new IOException("its answer is not understood: " + e.getOriginalMessage(), e);
        }
        throw new IOException(output.error());
    }
}
