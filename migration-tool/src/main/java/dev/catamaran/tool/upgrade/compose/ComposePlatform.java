package dev.catamaran.tool.upgrade.compose;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;
import static dev.catamaran.tool.upgrade.container.DockerEngine.join;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.compose.Workspace.Stage;
import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.ContainerAddresses;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.container.EngineCheck;
import dev.catamaran.tool.upgrade.container.EnginePlatform;
import dev.catamaran.tool.upgrade.container.SavedFiles;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.port.OwnDefinition;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The platform {@code compose}: containers are made by {@code docker compose up} on a changed copy
 * of the project.
 */
public final class ComposePlatform extends EnginePlatform {
    private final Compose compose;
    private final Workspace workspace;
    private final DockerEngine engine;

    public ComposePlatform(PlatformContext context) {
        this(context, workspace(context), DockerEngine.local(context.programs()));
    }

    private ComposePlatform(PlatformContext context, Workspace workspace, DockerEngine engine) {
        super(context, workspace.saved(), addresses(workspace, engine));
        this.compose = workspace.compose();
        this.workspace = workspace;
        this.engine = engine;
    }

    private static Workspace workspace(PlatformContext context) {
        Compose compose = context.file().deployment(Compose.class).orElseThrow();
        return new Workspace(context.directory(), compose, context.file().companion());
    }

    private static ContainerAddresses addresses(Workspace workspace, DockerEngine engine) {
        Compose compose = workspace.compose();
        List<String> addresses = new ArrayList<>(compose.services().keySet());
        addresses.add(Workspace.TRIAL);
        workspace.companion().ifPresent(companion -> addresses.add(companion.address()));
        Map<String, Predicate<Container>> owners = new HashMap<>();
        for (String address : addresses) {
            owners.putIfAbsent(
                    member(address).host(),
                    one -> one.serves(compose.project(), compose.service(address)));
        }
        return new ContainerAddresses(engine, filter(compose), owners);
    }

    private static String filter(Compose compose) {
        return "label=com.docker.compose.project=" + compose.project();
    }

    @Override
    protected DockerEngine engine(String address) {
        return engine;
    }

    @Override
    protected String name(String address) {
        return compose.service(address);
    }

    @Override
    protected EngineCheck newCheck() throws IOException, InterruptedException {
        engine.requireUsable();
        List<Path> files = fileOfEarlierJob().map(List::of).orElse(workspace.sources());
        return new ComposeCheck(engine, compose, resolve(files));
    }

    private ComposeModel resolve(List<Path> files) throws IOException, InterruptedException {
        return ComposeModel.resolve(engine, Optional.of(compose.project()), files);
    }

    /**
     * The final file of an earlier upgrade, if servers still run from it. The operator's files then
     * describe the release before.
     */
    private Optional<Path> fileOfEarlierJob() throws IOException, InterruptedException {
        String finalFile = "compose\\.nacos[2-][^,]*";

        return engine.containers(filter(compose)).stream()
                .filter(one -> !file.hasMembers() && !one.imageName().equals(compose.nacos2Image()))
                .map(one -> Path.of(one.label("project.config_files")))
                .filter(path -> path.startsWith(workspace.folder()))
                .filter(path -> String.valueOf(path.getFileName()).matches(finalFile))
                .findFirst();
    }

    @Override
    protected Optional<Container> container(String address)
            throws IOException, InterruptedException {
        List<Container> found =
                engine.containers(filter(compose)).stream()
                        .filter(one -> one.serves(compose.project(), name(address)))
                        .toList();
        if (found.size() > 1) {
            throw new IOException(
                    "the service %s has the containers %s. Remove the one that was never started"
                            .formatted(name(address), found));
        }
        return found.stream().findFirst();
    }

    @Override
    protected Optional<String> addedVolume(String address) throws IOException {
        return workspace.model().addedVolume(name(address));
    }

    @Override
    protected void create(Request request, ServerRole server, boolean start)
            throws IOException, StepFailedException, InterruptedException {
        String mode = start ? "--detach" : "--no-start";
        up(request, project(request, server), mode, name(request.address()));
    }

    /** Writes the files of a server's project, which several threads may ask for at once. */
    private synchronized List<String> project(Request request, ServerRole server)
            throws IOException, InterruptedException {
        return switch (server) {
            case NACOS1 -> workspace.compose(Stage.NACOS1);
            case MEMBER -> workspace.compose(Stage.CATAMARAN);
            case NACOS2 -> workspace.compose(Stage.NACOS2);
            case OLD ->
                    releases().imageOf(request.from()).isPresent()
                            ? release(request.from())
                            : workspace.compose(Stage.OLD);
            case NEW -> release(request.to());
            case SAME -> projectOf(existing(request.address()));
            case COMPANION -> workspace.composeHelpers(name(file.addresses().get(0)));
        };
    }

    private List<String> release(String release) throws IOException, InterruptedException {
        return workspace.compose(release, releases().requireImageOf(release));
    }

    private void up(Request request, List<String> project, String mode, String service)
            throws StepFailedException, InterruptedException {
        execute(request, join(project, "up", mode, "--no-deps", "--no-build", service), Input.NONE);
    }

    /**
     * A restart uses the files that made the container. Compose makes a new one if they have
     * changed.
     */
    private List<String> projectOf(Container container) throws IOException {
        if (!workspace.restartFiles().isEmpty()) {
            return workspace.project(workspace.restartFiles());
        }
        List<String> project =
                new ArrayList<>(workspace.command(container.label("project.working_dir")));
        for (String source : container.label("project.config_files").split(",", -1)) {
            project.add("--file=" + source);
        }
        for (String variables : container.label("project.environment_file").split(",", -1)) {
            if (!variables.isEmpty()) {
                project.add("--env-file=" + variables);
            }
        }
        return project;
    }

    @Override
    public void stop(Request request, ServerRole server)
            throws IOException, StepFailedException, InterruptedException {
        if (server == ServerRole.SAME) {
            Container container = existing(request.address());
            String service = name(request.address());
            String model =
                    engine.ask(join(projectOf(container), "config", "--format=json", service));
            String image = ComposeModel.parse(model).image(service);
            if (!engine.imageId(image).equals(Optional.of(container.imageId()))) {
                throw new IOException(
                        "%s names the image %s, which is not the one that runs. Name the running one, or use catamaran upgrade"
                                .formatted(String.join(" ", projectOf(container)), image));
            }
        }
        super.stop(request, server);
    }

    private List<String> schema(String address, String verb, String option) throws IOException {
        return workspace.tool(name(address), "schema", verb, "--home", HOME, option);
    }

    @Override
    protected Output checkSchema(String address, List<String> options)
            throws IOException, InterruptedException {
        return engine.attempt(join(schema(address, "check", "--json"), options), Input.NONE);
    }

    @Override
    protected Output readColumns(String address, Input driver)
            throws IOException, InterruptedException {
        return engine.attempt(join(schema(address, "columns", "--json"), "--driver=-"), driver);
    }

    @Override
    public void dumpDatabase(Request request)
            throws IOException, StepFailedException, InterruptedException {
        Path dump =
                saved.folder().relativize(SavedFiles.backup(saved.folder(), "database", ".sql"));
        String out = "--out=" + Workspace.MOUNTED + "/" + dump;
        execute(request, schema(request.address(), "dump", out), Input.NONE);
    }

    @Override
    public void applySchema(Request request, List<String> options)
            throws IOException, StepFailedException, InterruptedException {
        String journal = "--journal=" + Workspace.MOUNTED + "/journal";
        execute(request, join(schema(request.address(), "apply", journal), options), Input.NONE);
    }

    @Override
    public void convertConfigs(Request request, List<String> options)
            throws IOException, StepFailedException, InterruptedException {
        execute(request, join(schema(request.address(), "convert", "--json"), options), Input.NONE);
    }

    @Override
    protected String trialDefinition(String address) throws IOException {
        return workspace.helpers(name(address)).service(Workspace.TRIAL).toString();
    }

    @Override
    protected Member startTrial(Request request)
            throws IOException, StepFailedException, InterruptedException {
        up(request, workspace.composeHelpers(name(request.address())), "--detach", Workspace.TRIAL);
        return new Member(Workspace.TRIAL, workspace.trialPort());
    }

    @Override
    protected Optional<Container> trial(String address) throws IOException, InterruptedException {
        return container(Workspace.TRIAL);
    }

    @Override
    public Optional<OwnDefinition> definition() {
        return Optional.of(new ComposeHandover(engine, workspace, this::existing));
    }

    private Path finalFile() {
        return file.hasMembers() ? workspace.file(Stage.NACOS2) : workspace.file(targetForAdvice());
    }

    /** An abandoned handover must not decide how the upgraded servers restart. */
    @Override
    public void finish(Request request) throws IOException, InterruptedException {
        super.finish(request);
        workspace.restartFrom(List.of());
    }

    /** The driver changes no file of the operator's, so the servers move to its final file. */
    @Override
    public Optional<StoredVariables> storedVariables() {
        return Optional.of(
                new StoredVariables() {
                    @Override
                    public void edit(Edit edit) throws IOException, InterruptedException {
                        List<String> project = projectOf(existing(file.addresses().get(0)));
                        ComposeModel model =
                                ComposeModel.parse(
                                        engine.ask(
                                                join(
                                                        project,
                                                        "--profile=*",
                                                        "config",
                                                        "--format=json")));
                        boolean changed = false;
                        for (String service : compose.services().values()) {
                            ContainerSettings settings = saved.settings(service);
                            Map<String, String> changes = edit.changes(model.variables(service));
                            if (!changes.isEmpty()) {
                                model = model.withImage(service, model.image(service), changes);
                                saved.save(service, settings.withVariables(changes));
                                changed = true;
                            }
                        }
                        if (changed) {
                            workspace.compose(finalFile(), model);
                            workspace.restartFrom(List.of(finalFile()));
                        }
                    }

                    @Override
                    public List<String> finish() throws IOException, InterruptedException {
                        String merge =
                                workspace.writeChanges(
                                        resolve(workspace.sources()), targetsNacos3());
                        workspace.restartFrom(List.of());
                        return List.of(
                                "your own Compose file would restore the old secrets. %s Keep that .env private, and then run catamaran upgrade handover with the same upgrade file."
                                        .formatted(merge));
                    }
                });
    }

    @Override
    public List<String> summaryLines() {
        Path source = workspace.sources().get(0);
        return List.of(
                "Handover:  still open. Merge %s into your Compose file, append secrets.env to its .env, and then run catamaran upgrade handover with the same file."
                        .formatted(workspace.folder().resolve("compose.changes.yaml")),
                "Warning:   until then, do not run docker compose up on %s. The old file would start the old release again, perhaps without your data, and a changed one would restart the servers without protection."
                        .formatted(source));
    }

    @Override
    public List<String> leftBehind(boolean upgraded) {
        String folder =
                "%s holds the saved settings with their secrets, and in backup/ the database's dump and each server's data."
                        .formatted(workspace.folder());
        Path source = workspace.sources().get(0);
        String next;
        if (upgraded) {
            next =
                    "Use %s in place of %s from now on: docker compose up on the old file would start the old release again."
                            .formatted(finalFile(), source);
        } else if (!file.hasMembers()) {
            next = "Do not run docker compose up on %s.".formatted(source);
            if (Files.exists(workspace.file(Stage.OLD))) {
                next +=
                        " While every server runs its first release, use %s in its place."
                                .formatted(workspace.file(Stage.OLD));
            }
        } else if (Files.exists(workspace.file(Stage.CATAMARAN))) {
            next =
                    "Do not run docker compose up on %s: it would start Nacos 1.x, and without a volume for data if it names none. After a rollback, use %s in its place."
                            .formatted(source, workspace.file(Stage.NACOS1));
        } else {
            return List.of(folder);
        }
        if (upgraded) {
            try {
                next += " " + workspace.writeChanges(resolve(workspace.sources()), targetsNacos3());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException e) {
                next += " The changes to your own file cannot be written: " + e.getMessage();
            }
        }
        // the operator must see this even without opening the report
        context.log().accept(next);
        return List.of(folder, next);
    }
}
