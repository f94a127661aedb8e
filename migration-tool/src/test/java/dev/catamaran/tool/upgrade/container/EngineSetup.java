package dev.catamaran.tool.upgrade.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.Setup.Server;
import dev.catamaran.tool.upgrade.compose.ComposePlatform;
import dev.catamaran.tool.upgrade.docker.DockerPlatform;
import dev.catamaran.tool.upgrade.platform.CommandTranslator;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Containers of {@code docker run} or Compose on one engine. They run a floating tag, and only the
 * second has a volume for its data.
 */
final class EngineSetup implements Setup {

    private static final String IMAGE = "nacos:latest";

    private final ScenarioRun run;
    private final boolean compose;
    private final FakeImages images;
    private final FakeEngine engine;
    private final Consumer<FakeEngine> change;
    private final FakePrograms programs;

    /** The check connects to each container. */
    private final ServerSocket httpPort =
            new ServerSocket(0, 100, InetAddress.getLoopbackAddress());

    EngineSetup(ScenarioRun run, Consumer<FakeEngine> change) throws IOException {
        this.change = change;
        this.run = run;
        this.compose = run.scenario().setup().equals("compose");
        this.images = new FakeImages(run, httpPort.getLocalPort());
        this.engine = new FakeEngine(images);
        this.programs = new FakePrograms(run, engine);
    }

    private List<String> names() {
        return IntStream.range(0, run.scenario().nodes()).mapToObj(n -> "nacos" + n).toList();
    }

    @Override
    public String install() throws IOException {
        engine.tags.put(IMAGE, "nacos:" + run.scenario().from());
        ObjectNode project = JsonMapper.shared().createObjectNode().put("name", "p");
        for (String name : names()) {
            String volume = name.equals("nacos1") ? "own-data" : "";
            if (compose) {
                ObjectNode service =
                        project.withObject("/services/" + name)
                                .put("image", IMAGE)
                                .put("restart", "always");
                if (!volume.isEmpty()) {
                    service.putArray("volumes")
                            .addObject()
                            .put("source", volume)
                            .put("target", EnginePlatform.DATA);
                }
                Path file =
                        Files.writeString(run.folder().resolve("compose.yaml"), project.toString());
                engine.compose(List.of("--file=" + file, "up", "--detach", name));
            } else {
                engine.start(engine.create(name, IMAGE, "", volume, "always"));
            }
        }
        change.accept(engine);
        return images.upgradeFile(
                run.scenario().setup(),
                compose ? "project: p, files: [compose.yaml], " : "",
                "{address: 'nacos#:%d', %s: nacos#}"
                        .formatted(images.port(), compose ? "service" : "container"));
    }

    @Override
    public ProgramRunner programs() {
        return programs;
    }

    @Override
    public Platform open(PlatformContext context) {
        ServerControl control =
                compose ? new ComposePlatform(context) : new DockerPlatform(context);
        // the platform's resolver caches by the real clock, so its calls would differ between runs
        HostNames.askFirst(host -> Optional.of(InetAddress.getLoopbackAddress()));
        return new CommandTranslator(context, control);
    }

    private Optional<FakeEngine.Instance> container(String address) {
        String host = address.substring(0, address.indexOf(':'));
        return Optional.ofNullable(
                engine.containers.get(
                        host.equals("nacos-companion") && !compose
                                ? "nacos0-upgrade-companion"
                                : host));
    }

    @Override
    public Optional<Server> server(String address) {
        return container(address)
                .filter(one -> one.pid != 0)
                .map(one -> new Server("" + one.pid, FakeImages.release(one.imageId), one.data));
    }

    @Override
    public boolean isOpen(String address) {
        return container(address).orElseThrow().filteredUntilMs <= run.nowMs();
    }

    @Override
    public void reboot() {
        engine.reboot();
    }

    @Override
    public void assertHandedBack() {
        assertThat(engine.containers).containsOnlyKeys(names());
    }

    @Override
    public void close() throws IOException {
        httpPort.close();
    }
}
