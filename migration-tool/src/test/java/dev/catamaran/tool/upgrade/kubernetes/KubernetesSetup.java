package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.Scenario.Option;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.Setup.Server;
import dev.catamaran.tool.upgrade.SimulatedProcesses;
import dev.catamaran.tool.upgrade.container.FakeImages;
import dev.catamaran.tool.upgrade.container.FakePrograms;
import dev.catamaran.tool.upgrade.container.FakeVolume;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.platform.CommandTranslator;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A cluster is a chart's StatefulSet, and a single server is a Deployment without a claim. */
final class KubernetesSetup implements Setup {

    private final ScenarioRun run;
    private final FakeImages images;
    private final Consumer<FakeKubernetes> change;

    /** The data of pods without claims, by its folder on the driver's claim. */
    private final Map<String, FakeVolume> homes = new TreeMap<>();

    FakeKubernetes api;
    boolean handsOver;

    /** How many pods of a roll may have to wait for the driver if they are deleted. */
    int mayWait = 1;

    PlatformContext context;
    KubernetesPlatform control;

    /** The text of each final file, as the last command has left it. */
    final Map<String, String> finalFiles = new TreeMap<>();

    KubernetesSetup(ScenarioRun run, Consumer<FakeKubernetes> change) {
        this.change = change;
        this.run = run;
        this.images = new FakeImages(run, 8848);
    }

    @Override
    public String install() throws Exception {
        boolean single = run.scenario().way() == Strategy.SINGLE;
        ObjectNode workload = single ? Fixtures.deployment() : Fixtures.chart();
        PodTemplates.setVariable(
                Fixtures.server(workload).put("image", "nacos:" + run.scenario().from()),
                "MODE",
                single ? "standalone" : "cluster");
        if (run.scenario().has(Option.NO_CLAIMS)) {
            workload.withObject("/spec").remove("volumeClaimTemplates");
            workload.withArray("/spec/template/spec/volumes")
                    .add(Fixtures.yaml("{name: store, emptyDir: {}}"));
        }
        if (!single) {
            workload.withObject("/spec")
                    .put("replicas", run.scenario().nodes())
                    .put(
                            "podManagementPolicy",
                            run.scenario().has(Option.ORDERED) ? "OrderedReady" : "Parallel");
        }
        String text =
                images.upgradeFile(
                        "kubernetes",
                        "namespace: prod, %s: nacos, container: server, handover: %s, "
                                .formatted(
                                        single ? "deployment" : "statefulset",
                                        handsOver ? "True" : "no"),
                        "nacos-#.peers:8848");
        api = new FakeKubernetes(UpgradeFileReader.parse("upgrade.yaml", text), workload, images);
        for (String name : List.of("peers", "clients")) {
            api.objects.put(
                    "services/" + name,
                    Kind.SERVICE
                            .named(name)
                            .set(
                                    "spec",
                                    Fixtures.yaml(
                                            "{selector: {app: nacos}, ports: [{port: 8848}]}")));
        }
        if (run.scenario().way() == Strategy.ROLLING
                && run.scenario().direction() != Scenario.Direction.RESTART) {
            api.afterChange = this::assertEveryPodWouldReturn;
        }
        change.accept(api);
        return text;
    }

    @Override
    public ProgramRunner programs() {
        return new FakePrograms(run, this::answer);
    }

    private byte[] answer(List<String> command, String input) throws IOException {
        String out = "";
        if (command.get(0).equals("curl")) {
            out = command.toString().contains("/v1/") ? "410" : "200";
        } else if (command.get(0).equals("catamaran")) {
            out = images.home(command, home(command.get(4)), input);
        } else if (command.contains("schema")) {
            out = images.schema(command);
        } else if (!command.toString().contains("command -v nft")) {
            runTar(command.get(2), home(command.get(3)), command.subList(4, command.size()));
        }
        return out.getBytes(UTF_8);
    }

    private FakeVolume home(String path) {
        return homes.computeIfAbsent(path, absent -> new FakeVolume());
    }

    private void runTar(String script, FakeVolume home, List<String> archives) throws IOException {
        if (script.contains("tar -x")) {
            home.clearFiles();
            images.requireSpace();
            for (String archive : archives) {
                home.unpack(Files.readString(Path.of(archive)));
            }
        } else {
            images.requireSpace();
            Files.writeString(Path.of(archives.get(0)), home.pack());
        }
    }

    @Override
    public Platform open(PlatformContext context) {
        this.context = context;
        control = new KubernetesPlatform(context, new Workspace(run.folder()), api, 1);
        HostNames.askFirst(host -> Optional.of(InetAddress.getLoopbackAddress()));
        return new CommandTranslator(context, control);
    }

    /**
     * At every moment of a roll, any pod could be deleted. It must not return with a release that
     * its data does not fit, and only one may have to wait for the driver.
     */
    private void assertEveryPodWouldReturn() {
        List<String> waiting = new ArrayList<>();
        for (String address : context.file().addresses()) {
            Optional<String> next = api.releaseAfterDeletion(address);
            if (next.isEmpty()) {
                waiting.add(address);
            } else {
                releaseOfData(address)
                        .ifPresent(
                                release ->
                                        assertThat(next)
                                                .as("the next pod of %s", address)
                                                .contains(release));
            }
        }
        assertThat(waiting).as("the pods that would not return").hasSizeLessThanOrEqualTo(mayWait);
    }

    private Optional<String> releaseOfData(String address) {
        FakePod pod = api.pods.get(Kubernetes.pod(address));
        if (pod == null || run.scenario().has(Option.NO_CLAIMS)) {
            return server(address).map(Server::release);
        }
        return Optional.of(
                pod.data.read(SimulatedProcesses.RECORDS).contains("set-aside")
                        ? run.scenario().to()
                        : run.scenario().from());
    }

    @Override
    public void deletePod(String address) {
        api.evict(Kubernetes.pod(address));
    }

    @Override
    public Optional<Server> server(String address) {
        String name =
                address.startsWith("nacos-companion")
                        ? "nacos-companion-0"
                        : Kubernetes.pod(address);
        return Optional.ofNullable(api.pods.get(name)).flatMap(FakePod::server);
    }

    @Override
    public boolean isOpen(String address) {
        JsonNode service = api.objects.get("services/clients");
        boolean needsGrpcPort =
                !server(address).orElseThrow().release().equals(run.scenario().from());
        return Fixtures.selects(service, api.pods.get(Kubernetes.pod(address)).json)
                && (!needsGrpcPort || service.findValuesAsString("port").contains("9848"));
    }

    @Override
    public void reboot() {
        api.recreatePods();
    }

    @Override
    public void assertHandedBack() {
        Path folder = run.folder().resolve(Workspace.FINAL);
        try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.of()) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                finalFiles.put(folder.relativize(file).toString(), Files.readString(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(api.objects.keySet())
                .noneMatch(key -> key.matches(".*(companion|trial|probe|budgets).*"));
        assertThat(api.objects.values())
                .as("Services that leave a pod out")
                .noneMatch(object -> object.at("/spec/selector").has(ServiceEndpoints.LABEL));
        assertThat(api.pods.values())
                .as("pods with a paused peer-finder")
                .noneMatch(pod -> pod.peerFinderPaused);
    }
}
