package dev.catamaran.tool.upgrade.compose;

import static dev.catamaran.tool.upgrade.container.EnginePlatform.member;
import static dev.catamaran.tool.upgrade.file.YamlText.quoted;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.container.EngineCheck;
import dev.catamaran.tool.upgrade.container.NewFile;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.route.NewRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the Nacos cluster of a running Compose project, and writes its upgrade file.
 *
 * @param files the Compose files, as absolute paths
 */
public record ComposeInit(
        DockerEngine engine, List<Path> files, String image, NewRoute route, boolean offline)
        implements NewFile.Source {

    @Override
    public Finding unreadable(IOException failure) {
        return EngineCheck.unreadable(true, failure);
    }

    @Override
    public String text(List<Finding> findings) throws IOException, InterruptedException {
        engine.requireUsable();
        List<Container> all = engine.containers();
        ComposeModel model = ComposeModel.resolve(engine, project(all), files);
        List<Container> running =
                all.stream()
                        .filter(Container::isRunning)
                        .filter(one -> model.serviceNames().contains(one.label("service")))
                        .filter(one -> one.serves(model.project(), one.label("service")))
                        .toList();
        Map<String, String> services = services(model.project(), running, findings);
        if (services.isEmpty()) {
            return "";
        }
        requireAllFiles(running, services, findings);
        Compose compose =
                new Compose(model.project(), List.of(), "", image, route.target(), services);
        List<String> nodes = List.copyOf(services.keySet());
        String companion = "nacos-companion:" + member(nodes.get(0)).port();
        String keys =
                new ComposeCheck(engine, compose, model)
                        .forNewFile(nodes, companion, route, offline, findings);
        return head(model.project(), services) + keys;
    }

    /** The project may have been named by {@code -p}, which only its containers tell. */
    private Optional<String> project(List<Container> all) throws IOException {
        Set<String> projects = new HashSet<>();
        for (Container container : all) {
            for (Path file : configFiles(container)) {
                if (Files.exists(file) && Files.isSameFile(file, files.get(0))) {
                    projects.add(container.label("project"));
                }
            }
        }
        return projects.size() == 1 ? projects.stream().findFirst() : Optional.empty();
    }

    private static List<Path> configFiles(Container container) {
        return Stream.of(container.label("project.config_files").split(",", -1))
                .filter(name -> !name.isEmpty())
                .map(Path.of(container.label("project.working_dir"))::resolve)
                .toList();
    }

    private void requireAllFiles(
            List<Container> running, Map<String, String> services, List<Finding> findings) {
        for (Container container : running) {
            List<Path> used = configFiles(container);
            if (services.containsValue(container.label("service")) && used.size() > files.size()) {
                String evidence = "the servers were started from " + used;
                String remedy = "name each of these with --compose, in this order";
                findings.add(new Finding("", "file-differs", evidence, remedy));
                return;
            }
        }
    }

    /** The service of each address in the member list; none if the list is unusable. */
    static Map<String, String> services(
            String project, List<Container> running, List<Finding> findings) {
        List<List<String>> lists =
                running.stream()
                        .filter(one -> !isStandalone(one))
                        .map(one -> one.variables().getOrDefault("NACOS_SERVERS", "").strip())
                        .filter(servers -> !servers.isEmpty())
                        .map(servers -> Stream.of(servers.split("[\\s,]+")).sorted().toList())
                        .distinct()
                        .toList();
        List<Container> standalone = running.stream().filter(ComposeInit::isStandalone).toList();
        if (lists.isEmpty() && standalone.size() == 1) {
            String service = standalone.get(0).label("service");
            return Map.of(service + ":" + standalone.get(0).nacosPort(), service);
        }
        Optional<Container> ownBuild = running.stream().filter(ComposeInit::mayBeNacos).findFirst();
        if (ownBuild.isPresent()
                && lists.isEmpty()
                && running.stream().noneMatch(one -> one.variables().containsKey("MODE"))) {
            findings.add(ContainerSettings.ownBuild("", "the container " + ownBuild.get()));
            return Map.of();
        }
        if (lists.size() != 1 || lists.get(0).size() < 2) {
            String evidence =
                    lists.size() > 1
                            ? "the containers differ in NACOS_SERVERS"
                            : "no running container of the project %s lists two or more servers in NACOS_SERVERS"
                                    .formatted(project);
            String remedy =
                    "name the Compose file of one running cluster, or of one server with"
                            + " MODE=standalone. Else name a container with catamaran upgrade"
                            + " init --container";
            findings.add(new Finding("", "member-list", evidence, remedy));
            return Map.of();
        }
        Map<String, String> services = new LinkedHashMap<>();
        for (String entry : lists.get(0)) {
            Optional<Member> member = Member.parse(entry);
            Optional<Container> container =
                    member.flatMap(at -> Container.reachedAs(at.host(), running));
            if (container.isPresent()) {
                services.put(member.orElseThrow().toString(), container.get().label("service"));
            } else {
                String evidence = "no running container of the project has this name or address";
                String remedy =
                        "start it. If the servers are on several machines or use the"
                                + " machine's addresses, use catamaran upgrade init --member"
                                + " with --image, and for other machines --ssh";
                findings.add(new Finding(entry, "no-container", evidence, remedy));
            }
        }
        return services;
    }

    private static boolean isStandalone(Container container) {
        return "standalone".equals(container.variables().get("MODE"));
    }

    private static boolean mayBeNacos(Container container) {
        return (container.name() + container.imageName()).matches(".*(nacos|register).*")
                && !container.imageName().contains("mysql");
    }

    private String head(String project, Map<String, String> services) {
        StringBuilder nodes = new StringBuilder();
        String line = "  - {address: %s, service: %s}\n";
        services.forEach(
                (at, service) -> nodes.append(line.formatted(quoted(at), quoted(service))));
        String paths = quoted(files.stream().map(Path::toString).toList());
        return Resources.text("compose/upgrade.yaml")
                .formatted(quoted(project), paths, quoted(image), quoted(route.target()), nodes);
    }
}
