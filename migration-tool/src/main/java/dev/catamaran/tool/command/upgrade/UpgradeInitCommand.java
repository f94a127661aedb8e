package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.AdminLogin;
import dev.catamaran.tool.command.common.MemberOptions;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.compose.ComposeInit;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.container.NewFile;
import dev.catamaran.tool.upgrade.docker.DockerInit;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.file.Example;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.hosts.HostsInit;
import dev.catamaran.tool.upgrade.kubernetes.KubernetesInit;
import dev.catamaran.tool.upgrade.language.Language;
import dev.catamaran.tool.upgrade.live.HttpCluster;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.platform.PluginJars;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.route.NewRoute;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Writes an upgrade file for a running cluster. */
@Command(
        name = "init",
        description = {
            "Writes the upgrade file for a running cluster or single server, which is only read.",
            "",
            "With --to it finds each server's home, user, Java and unit, and the file needs no"
                    + " commands. Servers on other machines also need --member and --ssh. It asks"
                    + " for any ssh or sudo password.",
            "",
            "For containers, give the two images and --compose, --statefulset, --deployment or"
                    + " --container. For docker run on other machines, give --member and --ssh"
                    + " instead.",
            "",
            "With --member alone, the file has example commands that you adapt.",
            "",
            "Name the release that you want in the end. If the route passes others, init takes them"
                + " from beside it, where only the version in the name differs, or says which it"
                + " needs."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran upgrade init --to nacos-server-2.5.5.zip",
            "  catamaran upgrade init --member 10.0.0.1:8848 --ssh ops \\",
            "      --to nacos-server-2.5.5.tar.gz",
            "  catamaran upgrade init --container nacos --image catamaran:0.7.0 \\",
            "      --to-image nacos/nacos-server:v2.5.5",
            "  catamaran upgrade init --statefulset nacos --image catamaran:0.7.0 \\",
            "      --to-image nacos/nacos-server:v2.5.5",
            "  catamaran upgrade init --compose compose.yaml --image catamaran:0.7.0 \\",
            "      --to-image nacos/nacos-server:v2.5.5",
            "",
            "Exit codes: 0 written, 1 failed, 2 wrong usage, 3 refused."
        })
final class UpgradeInitCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Option(
            names = "--member",
            paramLabel = "ADDRESS",
            description =
                    "Any running Nacos server, as HOST:PORT or a URL. With --to and without --ssh,"
                            + " the default is 127.0.0.1:8848.")
    private String member = "";

    @Option(
            names = "--for",
            paramLabel = "KIND",
            description = "Example commands for systemd (over ssh; default), compose or kubectl.")
    private @Nullable Example example;

    @Option(
            names = "--ssh",
            paramLabel = "USER",
            description =
                    "Reach the hosts as this user: root, one with sudo, or the one that runs a"
                            + " Nacos without a unit.")
    private @Nullable String ssh;

    @Option(
            names = "--to",
            paramLabel = "ARCHIVE",
            description = "The target on this machine: its .zip, .tar.gz or unpacked folder.")
    private @Nullable Path nacos2;

    @Option(
            names = "--java-archive",
            paramLabel = "ARCHIVE",
            description =
                    "With --to: a JRE 17 or later for hosts that lack one, in place of the driver's"
                            + " own Java; may be repeated for several processors.")
    private List<Path> javaArchives = new ArrayList<>();

    @Option(
            names = "--ssh-config",
            paramLabel = "FILE",
            description = "With --ssh: a file for ssh -F, for keys, ports and jump hosts.")
    private @Nullable Path sshConfig;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "The file to write, which must not exist; default upgrade.yaml.")
    private Path out = Path.of("upgrade.yaml");

    @Option(
            names = "--offline",
            description =
                    "Stop all servers at once, for a maintenance window. This also upgrades two"
                            + " servers, and a cluster on Derby.")
    private boolean offline;

    @Option(names = "--json", description = "Print the outcome as JSON.")
    private boolean json;

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description = "For containers: the image of Catamaran.")
    private @Nullable String image;

    @Option(
            names = "--to-image",
            paramLabel = "IMAGE",
            description = "For containers: the image of the target.")
    private @Nullable String nacos2Image;

    @Option(
            names = "--via",
            paramLabel = "RELEASE",
            description =
                    "The archive or image of a release that the route may pass; may be repeated.")
    private List<String> via = new ArrayList<>();

    @Option(
            names = "--then",
            paramLabel = "RELEASE",
            description =
                    "The archive or image of a release to go on to, once the one before runs; may"
                            + " be repeated.")
    private List<String> then = new ArrayList<>();

    @Option(
            names = "--plugin",
            paramLabel = "JAR",
            description =
                    "A jar for the target's folder plugins, such as the legacy adapter of Nacos 3.2"
                            + " or a database plugin; may be repeated.")
    private List<Path> plugins = new ArrayList<>();

    @Option(
            names = "--then-plugin",
            paramLabel = "JAR",
            description = "The same for the release of the --then before it.")
    private List<Path> thenPlugins = new ArrayList<>();

    @Option(
            names = "--compose",
            paramLabel = "FILE",
            description =
                    "The Compose file of a cluster that runs on this machine; may be"
                            + " repeated, like docker compose -f.")
    private List<Path> composeFiles = new ArrayList<>();

    @Option(
            names = "--statefulset",
            paramLabel = "NAME",
            description = "The StatefulSet of a cluster, in the current context of kubectl.")
    private @Nullable String statefulSet;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description =
                    "With --statefulset or --deployment: its namespace; default that of the"
                            + " context.")
    private @Nullable String namespace;

    @Option(
            names = "--deployment",
            paramLabel = "NAME",
            description = "The Deployment of a single server, in the current context of kubectl.")
    private @Nullable String deployment;

    @Option(
            names = "--container",
            paramLabel = "NAME",
            description = "The container of any server, as docker ps names it.")
    private @Nullable String container;

    @Mixin private AdminLogin login;
    @Mixin private LanguageOption language = new LanguageOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Finding> findings = new ArrayList<>();
        if (Files.exists(out)) {
            findings.add(
                    new Finding(
                            "", "file-exists", out + " exists", "name another file with --out"));
        }
        boolean inContainers =
                !composeFiles.isEmpty()
                        || Stream.of(
                                        statefulSet,
                                        deployment,
                                        container,
                                        namespace,
                                        image,
                                        nacos2Image)
                                .anyMatch(Objects::nonNull);
        if (ssh != null && !ssh.matches("\\w[\\w.-]*")) {
            throw wrong("--ssh takes a user's name alone; the hosts come from the member list");
        }
        if (then.isEmpty() && !thenPlugins.isEmpty()) {
            throw wrong("--then-plugin needs --then");
        }
        if (!inContainers
                && nacos2 == null
                && !(then.isEmpty() && via.isEmpty() && plugins.isEmpty())) {
            throw wrong("--then, --via and --plugin need a target. Name it with --to");
        }
        NewRoute route = route(inContainers, findings);
        NewFile file;
        // the printer shows progress while the servers and the archives are read
        UpgradePrinter printer = UpgradePrinter.open(spec, json, language.chosen());
        Language shown = json ? Language.EN : language.chosen();
        try (printer) {
            file =
                    NewFile.of(
                            inContainers ? containers(route) : hosts(route, findings),
                            findings,
                            route);
        } catch (StepFailedException refusal) {
            return Refusals.print(String.valueOf(refusal.getMessage()), spec, shown::translate);
        }
        Files.writeString(out, file.text(), StandardOpenOption.CREATE_NEW);
        String count =
                file.nodes().size() == 1 ? "a single server" : file.nodes().size() + " nodes";
        String next = inContainers || nacos2 != null ? "Read it" : "Adapt its commands";
        List<String> lines = new ArrayList<>(file.notes());
        lines.add("Wrote %s with %s. %s, then run:".formatted(out, count, next));
        lines.add("  catamaran upgrade check " + out);
        return new Replies(spec, json)
                .done(
                        lines.stream().map(shown::translate).toList(),
                        List.of(),
                        Map.of(
                                "file",
                                out.toString(),
                                "nodes",
                                file.nodes(),
                                "notes",
                                file.notes()));
    }

    private NewRoute route(boolean inContainers, List<Finding> findings) {
        UnaryOperator<String> inFile =
                artifact -> inContainers ? artifact : absolute(Path.of(artifact));
        Stream.concat(plugins.stream(), thenPlugins.stream())
                .forEach(jar -> PluginJars.check(jar).ifPresent(findings::add));
        String first =
                inContainers ? Objects.toString(nacos2Image, "") : Objects.toString(nacos2, "");
        List<TargetPlugins> targets =
                new ArrayList<>(
                        List.of(
                                new TargetPlugins(
                                        inFile.apply(first),
                                        plugins.stream()
                                                .map(UpgradeInitCommand::absolute)
                                                .toList())));

        // the order of the options tells to which --then a plugin belongs
        List<List<String>> jars =
                then.stream().<List<String>>map(any -> new ArrayList<>()).toList();
        Iterator<Path> next = thenPlugins.iterator();
        int seen = 0;
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            if (option.longestName().equals("--then")) {
                seen++;
            } else if (option.longestName().equals("--then-plugin")) {
                jars.get(Math.max(0, seen - 1)).add(absolute(next.next()));
            }
        }
        for (int i = 0; i < then.size(); i++) {
            targets.add(new TargetPlugins(inFile.apply(then.get(i)), jars.get(i)));
        }
        return new NewRoute(targets, via.stream().map(inFile).toList());
    }

    private static String absolute(Path file) {
        return file.toAbsolutePath().normalize().toString();
    }

    private NewFile.Source hosts(NewRoute route, List<Finding> findings)
            throws IOException, InterruptedException {
        if (member.isEmpty() && ssh == null && nacos2 != null) {
            member = "127.0.0.1:" + Member.DEFAULT_PORT;
        }
        if (member.isEmpty()) {
            throw wrong(
                    "Missing required option: '--member=ADDRESS', or else --to for a server on this"
                            + " machine, --compose or --statefulset");
        }
        if (nacos2 == null ? ssh != null || !javaArchives.isEmpty() : example != null) {
            throw wrong(
                    "Give --to ARCHIVE, with --ssh USER for other machines, or else --for KIND");
        }
        if (ssh == null && sshConfig != null) {
            throw wrong("--ssh-config needs --ssh USER");
        }

        ServerAddress address = MemberOptions.address(member, spec);
        Credentials credentials = login.credentials(spec);

        Listing cluster = list(address, credentials, findings);
        List<Member> members = cluster.members();
        Strategy strategy = Strategy.of(members.size(), cluster.version(), offline);
        if (!cluster.version().isEmpty() && nacos2 == null && !strategy.hasMembers()) {
            findings.add(
                    Finding.noWay(
                            "example commands serve only a cluster of 1.x",
                            "give --to, --container, --compose, --statefulset or --deployment"));
        }
        if (nacos2 == null) {
            Example commands = Objects.requireNonNullElse(example, Example.SYSTEMD);
            return found -> found.isEmpty() ? commands.text(members, cluster.contextPath()) : "";
        }

        HostsInit init =
                new HostsInit(
                        Objects.requireNonNullElse(ssh, ""),
                        Optional.ofNullable(sshConfig),
                        route,
                        javaArchives);
        return found ->
                init.text(strategy, cluster.version(), members, cluster.contextPath(), found);
    }

    private NewFile.Source containers(NewRoute route) {
        boolean docker = !member.isEmpty() || container != null || ssh != null || sshConfig != null;
        String workload = statefulSet != null ? statefulSet : deployment;
        long kinds =
                Stream.of(docker, !composeFiles.isEmpty(), statefulSet != null, deployment != null)
                        .filter(given -> given)
                        .count();
        if (kinds != 1
                || example != null
                || nacos2 != null
                || !javaArchives.isEmpty()
                || image == null
                || nacos2Image == null
                || (namespace != null && workload == null)) {
            throw wrong(
                    "For containers give --image, --to-image and one of --container, --member,"
                            + " --compose, --statefulset and --deployment, without --for or --to");
        }
        if (docker) {
            return docker(image, route);
        }
        if (workload != null) {
            if (!workload.matches(Kubernetes.NAME)
                    || (namespace != null && !namespace.matches(Kubernetes.NAME))) {
                throw wrong(
                        "Give --statefulset, --deployment and --namespace a name as kubectl get -A"
                                + " shows it");
            }
            return new KubernetesInit(
                    workload,
                    deployment != null,
                    Optional.ofNullable(namespace),
                    image,
                    route,
                    offline);
        }
        for (Path file : composeFiles) {
            if (!Files.isRegularFile(file)) {
                throw wrong(
                        "--compose " + file + " is not a file: name the cluster's Compose file");
            }
        }
        List<Path> files =
                composeFiles.stream().map(one -> one.toAbsolutePath().normalize()).toList();
        return new ComposeInit(
                DockerEngine.local(CommandProcess.WITHOUT_JOB), files, image, route, offline);
    }

    private NewFile.Source docker(String catamaranImage, NewRoute route) {
        Optional<Member> server =
                member.isEmpty()
                        ? Optional.empty()
                        : Member.parse(
                                        URI.create(MemberOptions.address(member, spec).root())
                                                .getAuthority())
                                .filter(UpgradeInitCommand::isPlain);
        if ((server.isEmpty() && (ssh != null || container == null))
                || (ssh == null && sshConfig != null)) {
            throw wrong("For containers on other machines, give --member HOST:PORT and --ssh USER");
        }
        if (container != null && !container.matches(Compose.NAME)) {
            throw wrong("Give --container a name as docker ps shows it");
        }
        return new DockerInit(
                CommandProcess.WITHOUT_JOB,
                server,
                Objects.requireNonNullElse(container, ""),
                Objects.requireNonNullElse(ssh, ""),
                Optional.ofNullable(sshConfig),
                catamaranImage,
                route,
                offline);
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** The version is empty if no server has answered. */
    private record Listing(List<Member> members, String contextPath, String version) {}

    /**
     * Reads the member list, and adds what is wrong with it to the findings. Without a list it
     * returns the named server alone, so that the way to its host is still checked.
     */
    private Listing list(ServerAddress address, Credentials credentials, List<Finding> findings)
            throws IOException, InterruptedException {
        String named = URI.create(address.root()).getAuthority();
        try (LiveServer server = new LiveServer(address, credentials)) {
            String contextPath = server.locate().context();
            try (HttpCluster cluster = new HttpCluster(contextPath, credentials, "")) {
                Set<String> listed = cluster.members(named);
                NodeState node = cluster.node(named);
                return new Listing(
                        parse(listed, node.leaders().isEmpty(), findings),
                        contextPath,
                        node.runs(Software.CATAMARAN) ? "1.x" : node.version());
            }
        } catch (IOException e) {
            String cause = "the member list cannot be read: " + e.getMessage();
            if (e instanceof RefusedException || e.getCause() instanceof RefusedException) {
                findings.add(
                        new Finding(named, "login", cause, "pass an administrator's credentials"));
            } else if (nacos2 != null || !findings.isEmpty()) {
                findings.add(
                        new Finding(
                                named, "no-answer", cause, "name a running Nacos 1.3 or later"));
            } else {
                throw new IOException(cause + ". Name a running Nacos 1.3 or later", e);
            }
            return new Listing(
                    Member.parse(named).filter(UpgradeInitCommand::isPlain).stream().toList(),
                    "",
                    "");
        }
    }

    private List<Member> parse(Set<String> listed, boolean standalone, List<Finding> findings) {
        List<Member> members =
                listed.stream()
                        .flatMap(entry -> Member.parse(entry).stream())
                        .filter(UpgradeInitCommand::isPlain)
                        .toList();
        if (members.size() < listed.size()) {
            findings.add(
                    new Finding(
                            "",
                            "member-list",
                            "the member list has an entry that is not HOST:PORT",
                            "correct cluster.conf first"));
        } else if (members.size() < (offline ? 2 : 3) && !(standalone && members.size() == 1)) {
            findings.add(Finding.tooFewServers(members.size()));
        }
        return members;
    }

    /** Addresses become arguments of commands, so none may look like an option. */
    private static boolean isPlain(Member member) {
        return member.host().matches("[\\w\\[].*");
    }
}
