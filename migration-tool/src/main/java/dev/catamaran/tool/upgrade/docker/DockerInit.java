package dev.catamaran.tool.upgrade.docker;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;
import static dev.catamaran.tool.upgrade.file.YamlText.quoted;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.container.EngineCheck;
import dev.catamaran.tool.upgrade.container.MountPoints;
import dev.catamaran.tool.upgrade.container.NewFile;
import dev.catamaran.tool.upgrade.file.DockerRun;
import dev.catamaran.tool.upgrade.file.Example;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.process.Ssh;
import dev.catamaran.tool.upgrade.route.NewRoute;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the containers of a server or cluster, and writes their upgrade file.
 *
 * @param member where clients reach any of the servers
 * @param container the name of any server's container; empty to find it by the member's port
 * @param login the user for ssh; empty for containers on this machine
 */
public record DockerInit(
        ProgramRunner programs,
        Optional<Member> member,
        String container,
        String login,
        Optional<Path> sshConfig,
        String image,
        NewRoute route,
        boolean offline)
        implements NewFile.Source {

    @Override
    public Finding unreadable(IOException failure) {
        return EngineCheck.unreadable(false, failure);
    }

    private DockerEngine engineOf(Member server) {
        String host = server.host().replaceAll("[\\[\\]]", "");
        String destination = login.isEmpty() ? "" : login + "@" + host;
        return new DockerEngine(programs, new Ssh(sshConfig), destination);
    }

    @Override
    public String text(List<Finding> findings) throws IOException, InterruptedException {
        DockerEngine engine = member.map(this::engineOf).orElse(DockerEngine.local(programs));
        engine.logIn();
        engine.requireUsable();
        Optional<Container> found =
                container.isEmpty()
                        ? find(member.orElseThrow())
                        : engine.container(container).filter(Container::isRunning);
        if (found.isEmpty()) {
            String wanted = container.isEmpty() ? member.orElseThrow().toString() : container;
            findings.add(notFound(wanted, engine));
            return "";
        }
        Container named = found.get();
        ContainerSettings settings;
        Member any = member.orElse(new Member("localhost", Member.DEFAULT_PORT));
        try {
            settings = ContainerSettings.read(engine.shell(named), named.started(), any, "any");
        } catch (IOException e) {
            findings.add(ContainerSettings.unreadable(named.name(), e));
            return "";
        }
        Map<Member, Container> nodes = new LinkedHashMap<>();
        if (DatabaseSettings.of(settings.process()).standalone()) {
            int port = settings.port();
            // the driver resolves this name itself, since the next container may get another
            // address
            String name = named.name().replaceAll("[_.]", "-");
            nodes.put(engine.isLocal() ? new Member(name, port) : member.orElseThrow(), named);
        } else {
            List<Member> members =
                    members(engine.shell(named).text("cat " + MountPoints.CONF + "/cluster.conf"));
            for (Member server : members) {
                find(server)
                        .ifPresentOrElse(
                                one -> nodes.put(server, one),
                                () -> findings.add(notFound(server.toString(), engineOf(server))));
            }
            if (members.size() < 2) {
                findings.add(Finding.tooFewServers(members.size()));
            }
            if (members.size() < 2 || nodes.size() < members.size()) {
                return "";
            }
        }
        return text(nodes, findings);
    }

    private static List<Member> members(String clusterConf) {
        return Stream.of(clusterConf.replaceAll("#.*", "").split("[\\s,]+"))
                .filter(entry -> entry.matches("[\\w\\[].*"))
                .flatMap(entry -> Member.parse(entry).stream())
                .distinct()
                .toList();
    }

    private Finding notFound(String server, DockerEngine engine) {
        return new Finding(
                server,
                "no-container",
                engine + " has no running container with this name or address",
                login.isEmpty()
                        ? "name a container as docker ps shows it. For other machines, give"
                                + " --member HOST:PORT and --ssh USER"
                        : "start it. If the servers list each other by their containers' names, run"
                                + " the driver on that machine, without --ssh");
    }

    private Optional<Container> find(Member server) throws IOException, InterruptedException {
        DockerEngine engine = engineOf(server);
        engine.logIn();
        List<Container> running = engine.containers("status=running");
        if (engine.isLocal()) {
            Optional<Container> named = Container.reachedAs(server.host(), running);
            if (named.isPresent() || !HostNames.isThisMachine(server.host())) {
                return named;
            }
        }
        List<Container> onHost =
                running.stream()
                        .filter(Container::usesHostNetwork)
                        .filter(one -> HOME.equals(one.variables().get("BASE_DIR")))
                        .toList();
        String port = Integer.toString(server.port());
        return Stream.concat(
                        running.stream().filter(one -> publishedAs(one, server.port()).isPresent()),
                        onHost.stream()
                                .filter(one -> onHost.size() == 1 || one.nacosPort().equals(port)))
                .findFirst();
    }

    private static Optional<Integer> publishedAs(Container container, int outside) {
        for (var port : container.json().at("/HostConfig/PortBindings").properties()) {
            if (port.getValue().findValuesAsString("HostPort").contains("" + outside)) {
                return Optional.of(Integer.parseInt(port.getKey().replaceFirst("/.*", "")));
            }
        }
        return Optional.empty();
    }

    /** The container's own port behind that of a node's address. */
    static int portInside(Container container, int port) {
        return publishedAs(container, port).orElse(port);
    }

    private String text(Map<Member, Container> nodes, List<Finding> findings)
            throws IOException, InterruptedException {
        Map<String, DockerRun.Location> locations = new LinkedHashMap<>();
        StringBuilder list = new StringBuilder();
        for (Map.Entry<Member, Container> node : nodes.entrySet()) {
            String name = node.getValue().name();
            String ssh = engineOf(node.getKey()).destination();
            locations.put(node.getKey().toString(), new DockerRun.Location(name, ssh));
            String where = quoted(name) + (ssh.isEmpty() ? "" : ", ssh: " + quoted(ssh));
            list.append(
                    "  - {address: %s, container: %s}\n".formatted(quoted(node.getKey()), where));
        }
        DockerRun docker = new DockerRun("", image, route.target(), Optional.empty(), locations);
        DockerHosts hosts = new DockerHosts(docker, programs, new Ssh(sshConfig));
        Map.Entry<Member, Container> first = nodes.entrySet().iterator().next();
        String companion =
                hosts.usesMachineAddress(first.getKey().toString(), first.getValue())
                        ? Example.companion(List.copyOf(nodes.keySet()))
                        : "nacos-companion:" + first.getKey().port();
        Optional<String> path = sshConfig.map(file -> quoted(file.toAbsolutePath().normalize()));
        String config = path.map("  ssh-config: %s\n"::formatted).orElse("");
        String keys =
                new DockerCheck(hosts)
                        .forNewFile(
                                List.copyOf(locations.keySet()),
                                companion,
                                route,
                                offline,
                                findings);
        return Resources.text("docker/upgrade.yaml")
                        .formatted(quoted(image), quoted(route.target()), config, list)
                + keys;
    }
}
