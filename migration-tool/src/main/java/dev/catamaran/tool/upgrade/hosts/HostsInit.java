package dev.catamaran.tool.upgrade.hosts;

import static dev.catamaran.tool.upgrade.file.YamlText.quoted;
import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.file.CommonKeys;
import dev.catamaran.tool.upgrade.file.Example;
import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.LoginException;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.process.Ssh;
import dev.catamaran.tool.upgrade.route.NewRoute;
import dev.catamaran.tool.upgrade.traffic.AccessLogScript;
import dev.catamaran.tool.upgrade.traffic.DelayWrites;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Looks at each server's host, and writes the upgrade file. It changes nothing there.
 *
 * @param login the user for ssh; empty if the servers run on this machine
 */
public record HostsInit(
        String login, Optional<Path> sshConfig, NewRoute route, List<Path> javaArchives) {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** The newest Java that is looked for; the oldest that fits is taken. */
    private static final int NEWEST_JAVA = 40;

    /** The file's text, which counts only if no finding is added. */
    public String text(
            Strategy strategy,
            String running,
            List<Member> members,
            String contextPath,
            List<Finding> findings)
            throws IOException, InterruptedException {
        for (String archive : route.named()) {
            Nacos2Archive.release(Path.of(archive), false, findings);
        }
        route.plan(
                strategy,
                running,
                archive ->
                        Nacos2Archive.release(Path.of(archive), false, new ArrayList<>())
                                .map(NacosReleases::version),
                findings);
        Path nacos2Archive = Path.of(route.target());
        Optional<String> target =
                Nacos2Archive.release(
                        nacos2Archive,
                        strategy.hasMembers(),
                        findings.isEmpty() ? findings : new ArrayList<>());
        JavaRuntime.available(javaArchives, findings);
        StringBuilder nodes = new StringBuilder();
        Map<String, HostAction> accessLogs = new LinkedHashMap<>();
        String layout =
                "# The target takes the old home and unit. With separate, it gets its own.\n"
                        + "layout: "
                        + Hosts.IN_PLACE;
        for (Member member : members) {
            String address = member.toString();
            String destination;
            Output output;
            try {
                destination = destination(member);
                output = discoverWithRights(member, destination, findings.isEmpty());
            } catch (LoginException e) {
                findings.add(e.finding(address));
                break;
            }
            Facts facts = Facts.parse(output.out());
            if (output.exitCode() != 0) {
                findings.add(HostsCheck.unreachable(address, destination, output));
            } else if (facts.text("home").isEmpty() && !facts.text("native").isEmpty()) {
                String remedy = "start the Java build of the same release on its data first";
                findings.add(
                        new Finding(
                                address,
                                "no-process",
                                "it runs " + ServerJar.NATIVE_BUILD,
                                remedy));
            } else if (facts.text("home").isEmpty()) {
                String evidence =
                        (destination.isEmpty() ? "the current user" : destination)
                                + " sees no Nacos process with -Dnacos.home on that port";
                String remedy = "start Nacos by its startup.sh, or log in as the user that runs it";
                findings.add(new Finding(address, "no-process", evidence, remedy));
            } else {
                Map<String, String> variables =
                        Map.of("home", facts.text("home"), "user", facts.text("user"));
                List<String> action = List.of("read-log", AccessLogScript.of(contextPath));
                accessLogs.put(
                        address, HostAction.of(new Ssh(sshConfig), destination, variables, action));
                HostFindings.unmanaged(address, facts).ifPresent(findings::add);
                String obstacle = facts.text("in-place-obstacle");
                if (!obstacle.isEmpty()) {
                    layout =
                            "# The target gets its own home and unit, and not the old ones, because at %s\n# %s.\nlayout: %s"
                                    .formatted(
                                            address, SavedText.visible(obstacle), Hosts.SEPARATE);
                }
                // each job of a route unpacks its target into the same folder
                String release =
                        route.hasSeveralJobs()
                                ? "next"
                                : strategy.hasMembers() ? "2" : target.orElse("");
                nodes.append(node(address, destination, facts, release, nacos2Archive));
            }
        }
        if (!findings.isEmpty()) {
            return "";
        }
        String local = "nacos2: " + quoted(absolute(nacos2Archive));
        local += sshConfig.map(file -> "\nssh-config: " + quoted(absolute(file))).orElse("");
        if (!javaArchives.isEmpty()) {
            local +=
                    javaArchives.stream()
                            .map(archive -> quoted(absolute(archive)))
                            .collect(Collectors.joining(", ", "\njava-archives: [", "]"));
        }

        return Resources.text("hosts/upgrade.yaml").formatted(local, layout, nodes)
                + CommonKeys.text(strategy, Example.companion(members), contextPath)
                + DelayWrites.setting(
                        List.copyOf(accessLogs.keySet()),
                        node -> run(requireNonNull(accessLogs.get(node))).out());
    }

    private static Output run(HostAction action) throws IOException, InterruptedException {
        return action.run(CommandProcess.WITHOUT_JOB, CommandProcess.Input.NONE, LIMIT);
    }

    private static String absolute(Path file) {
        return file.toAbsolutePath().normalize().toString();
    }

    /** Empty for a server on this machine, unless the operator has named another user for it. */
    private String destination(Member member) throws IOException, InterruptedException {
        boolean here = HostNames.isThisMachine(member.host());
        if (login.isEmpty() && !here) {
            throw new LoginException(
                    "ssh", member.host() + " is not this machine", "name a login with --ssh USER");
        }
        // ssh may lead elsewhere from a local address, as from a container or through a tunnel
        boolean local =
                login.isEmpty()
                        || (here
                                && sshConfig.isEmpty()
                                && login.equals(System.getProperty("user.name"))
                                && !Facts.parse(discover(member, "").out()).text("home").isEmpty());
        return local ? "" : login + "@" + member.host().replaceAll("[\\[\\]]", "");
    }

    /**
     * A first look tells which rights the server needs, and a second one uses them.
     *
     * @param answers whether the server is known to run, so that only root could see it if the
     *     login cannot
     */
    private Output discoverWithRights(Member member, String destination, boolean answers)
            throws IOException, InterruptedException {
        Ssh ssh = new Ssh(sshConfig);
        ssh.connect(destination);
        Output first = discover(member, destination);
        Facts facts = Facts.parse(first.out());
        if (first.exitCode() != 0 || (facts.text("home").isEmpty() && !answers)) {
            return first;
        }
        RemoteHost.requireRights(ssh, destination, facts.text("user"), facts.text("unit"));
        return discover(member, destination);
    }

    private Output discover(Member member, String destination) throws InterruptedException {
        Map<String, String> variables =
                Map.of(
                        "port",
                        Integer.toString(member.port()),
                        "user",
                        destination.isEmpty() ? System.getProperty("user.name") : login);
        try {
            return run(
                    HostAction.of(new Ssh(sshConfig), destination, variables, List.of("discover")));
        } catch (IOException e) {
            // ssh is missing or hangs, which is one finding among the others
            return new Output(Ssh.NOT_CONNECTED, "", String.valueOf(e.getMessage()));
        }
    }

    /** The entry of a node, whose new home ends in this release. */
    static String node(
            String address, String destination, Facts facts, String release, Path source) {
        String home = facts.text("home");
        String own = facts.text("user-home");
        String parent = own.isEmpty() || own.startsWith(home + "/") ? home : own;
        String base =
                facts.is("beside-home")
                        ? home
                        : parent + home.substring(Math.max(0, home.lastIndexOf('/')));
        String java =
                IntStream.rangeClosed(HostFindings.LEAST_JAVA, NEWEST_JAVA)
                        .mapToObj(major -> facts.text("java-" + major))
                        .filter(folder -> !folder.isEmpty())
                        .findFirst()
                        .orElse(base + "-upgrade/java");
        String heap =
                facts.text("heap").matches("(?i)[1-9]\\d{0,5}[mg]") ? facts.text("heap") : "2g";
        String stem = release.equals("2") ? base : base.replaceFirst("-[\\d.]+$", "");
        String target = stem + "-" + release;
        if (source.toAbsolutePath().normalize().startsWith(target)) {
            // the operator has unpacked the download there, and the driver needs a folder of its
            // own
            target += "-new";
        }
        return """
          - address: %s%s
            home: %s
            user: %s
            unit: %s
            java: %s
            dir: %s
            nacos2: %s
            heap: %s
        """
                .formatted(
                        quoted(address),
                        destination.isEmpty() ? "" : "\n    ssh: " + quoted(destination),
                        quoted(home),
                        quoted(facts.text("user")),
                        quoted(facts.text("unit")),
                        quoted(java),
                        quoted(base + "-upgrade"),
                        quoted(target),
                        heap);
    }
}
