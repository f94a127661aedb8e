package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.it.report.Witness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the container platforms share: a {@link ContainerNode}, the images, and the interface of
 * {@code node/common.sh}.
 */
abstract class ContainerSetup extends ClusterRun {
    /** The folder in which the driver saves the settings, and so the secrets. */
    static final String WORKSPACE = "catamaran-upgrade";

    static final List<String> FIXED_ADDRESSES =
            Stream.of(10, 11, 12).map(host -> "172.16.238." + host + ":8848").toList();

    /** Images with this prefix are built by the harness. */
    private static final String BUILT = "localhost/";

    private static final String NACOS_IMAGE = property("nacos-image", BUILT + "nacos-server:%s");
    private static final String CATAMARAN_IMAGE =
            property("catamaran-image", BUILT + "catamaran:test");

    final ContainerNode node;
    final String example;

    /** Whether the engine or Kubernetes is the user's, and not one that the harness starts. */
    final boolean given;

    final Map<String, String> variables = new HashMap<>();
    private boolean started;

    /** {@code givenBy} is the property that can name the user's engine or Kubernetes. */
    ContainerSetup(Scenario row, String defaultExample, String givenBy) throws IOException {
        super(row);
        node = new ContainerNode(folder.resolve("node"));
        example = row.value("example").orElse(defaultExample);
        given = !property(givenBy, "").isEmpty();
        boolean undo = row.direction().equals("undo");
        if (given) {
            if (property("applications", "").isEmpty()) {
                throw new IllegalArgumentException(
                        "-Dcatamaran.it.%s needs -Dcatamaran.it.applications, the IP at which the servers reach the applications"
                                .formatted(givenBy));
            }
            Supplies.assume(
                    !example.equals("hosts") && !row.has("faults") && (!undo || row.isStaged()),
                    row + " needs the harness's own node");
        } else {
            Supplies.requireRootAnd("dockerd", "docker", "containerd", "runc", "iptables", "curl");
        }
        Supplies.assume(
                CATAMARAN_IMAGE.startsWith(BUILT)
                        || !(row.isBegunByRelease() || (undo && row.isStaged())),
                row + " builds its own images of Catamaran");
        variables.put("NODE_" + givenBy.toUpperCase(Locale.ROOT), property(givenBy, ""));
        variables.put("RELEASES", String.join(" ", row.releases()));
        variables.put(
                "OPTIONS",
                Stream.concat(
                                Stream.of(row.way(), row.direction()),
                                Stream.of(
                                                "small",
                                                "hostile",
                                                "handover",
                                                "argo",
                                                "ordered",
                                                "no-claims",
                                                "storage=derby")
                                        .filter(row::has))
                        .collect(Collectors.joining(" ")));
        variables.put("SETTINGS", String.join(" ", row.settings()));
        variables.put("NACOS_DOCKER", Supplies.path("catamaran.it.nacos-docker", "").toString());
        chooseImages();
    }

    private void chooseImages() throws IOException {
        if (!NACOS_IMAGE.contains("%s")) {
            throw new IllegalArgumentException(
                    "-Dcatamaran.it.nacos-image needs %1$s for the release, as in nacos/nacos-server:v%1$s"
                            .formatted("%s"));
        }
        String mysql = property("mysql-image", BUILT + "mysql:test");
        variables.put("NACOS_IMAGE", NACOS_IMAGE);
        variables.put("CATAMARAN_IMAGE", CATAMARAN_IMAGE);
        variables.put("MYSQL_IMAGE", mysql);
        variables.put(
                "CACHE", Path.of(property("images", "target/images")).toAbsolutePath().toString());
        variables.put("JAVA17", System.getProperty("java.home"));
        variables.put("JAVA8", NACOS_IMAGE.startsWith(BUILT) ? Supplies.java8().toString() : "");
        if (mysql.startsWith(BUILT) || example.equals("hosts")) {
            variables.put("MYSQL", Supplies.mysql().toString());
        }
        for (String release : distributions()) {
            Supplies.archive(release);
        }
    }

    /** Stand-in images are made from distributions, and the first one also has the schema. */
    private List<String> distributions() {
        return NACOS_IMAGE.startsWith(BUILT) ? row.releases() : List.of(row.from());
    }

    static String property(String name, String fallback) {
        return System.getProperty("catamaran.it." + name, fallback);
    }

    /** The options of {@code upgrade init} that name the cluster. */
    abstract List<String> deployment();

    /** Copies the servers' logs to {@link #logs} while the node still runs. */
    void saveLogs() throws IOException {
        node.run(
                "sh",
                "-ec",
                """
                cd "$0"
                for name in $(docker ps --all --format '{{.Names}}' --filter 'name=nacos|^mysql$'); do
                    docker logs "$name" >"$name.log" 2>&1
                    docker cp "$name:/home/nacos/logs" "$name" || true
                done
                """,
                logs().toString());
    }

    private ProcessBuilder script(String verb) {
        ProcessBuilder script = ContainerNode.script(row.setup() + ".sh", folder, verb, example);
        script.environment().putAll(variables);
        script.environment().put("CHECKOUT", checkout.toString());
        return script;
    }

    @Override
    void start() throws IOException {
        for (String release : distributions()) {
            Files.createSymbolicLink(
                    folder.resolve("nacos-server-" + release + ".tar.gz"),
                    Supplies.archive(release));
        }
        Witness.part("image " + artifact(row.from()));
        started = true;
        Hosts.execute(script("up"), folder.resolve("setup.log"));
    }

    @Override
    void stop() throws IOException {
        if (started && (!given || Files.exists(node.folder().resolve("owned")))) {
            attempt(this::saveLogs);
        }
        Hosts.execute(script("down"));
        // the node's copies of the images take gigabytes
        Hosts.execute(
                new ProcessBuilder("rm", "-rf", "--one-file-system", node.folder() + "/var-lib"));
    }

    @Override
    void use(Path other) throws IOException {
        super.use(other);
        Hosts.execute(script("catamaran"));
    }

    @Override
    String artifact(String release) {
        return NACOS_IMAGE.replace("%s", release);
    }

    @Override
    void init(String target) throws IOException {
        List<String> options = new ArrayList<>(deployment());
        options.add("--image=" + CATAMARAN_IMAGE);
        options.add("--to-image=" + artifact(target));
        initWith(options);
    }

    /** In the staged way, the first member comes from an image with a wrong token secret. */
    @Override
    void undo() throws IOException {
        if (!row.isStaged()) {
            super.undo();
            return;
        }
        note("fault: a member with a wrong token secret");
        Path file = driver.folder().resolve(DriverCli.FILE);
        String sound = Files.readString(file);
        Files.writeString(file, sound.replace(CATAMARAN_IMAGE, BUILT + "catamaran:wrong-secret"));
        expectUndo(
                PlantedFault.WRONG_TOKEN_SECRET.name(),
                PlantedFault.WRONG_TOKEN_SECRET.cause,
                () ->
                        figures().where(Observation::isListingOfMember).stream()
                                .mapToLong(Observation::from)
                                .min()
                                .orElse(Recording.NEVER),
                running -> {});
        assertRelease(row.from());
        Files.writeString(file, sound);
    }

    /** The address of a port that the engine publishes. */
    String published(int port) {
        return (given ? property("engine-ip", "127.0.0.1") : ContainerNode.IP) + ":" + port;
    }

    @Override
    String applicationsIp() {
        return given ? property("applications", "") : "10.245.0.2";
    }

    @Override
    ProcessBuilder asApplication(List<String> command) {
        ProcessBuilder builder = ContainerNode.script("node.sh", "app", node.folder());
        builder.command().addAll(command);
        builder.environment().put("NODE_NETNS", property("applications-netns", ""));
        return builder;
    }

    @Override
    Stream<ProcessHandle> processes() throws IOException {
        return given ? Stream.of() : node.processes();
    }

    @Override
    ProcessBuilder asOperator(List<String> command) {
        return node.command(command);
    }

    @Override
    List<Path> filesWithoutSecrets() throws IOException {
        Path workspace = driver.folder().resolve(WORKSPACE);
        // the containers' own output, without the files that Nacos writes
        Stream<Path> output =
                filesIn(logs()).stream()
                        .filter(
                                one ->
                                        one.getParent().equals(logs())
                                                || one.startsWith(podOutput()));
        return Stream.concat(
                        filesIn(driver.folder()).stream().filter(one -> !one.startsWith(workspace)),
                        output)
                .toList();
    }

    /** The folder with the output of every container that Kubernetes has run. */
    Path podOutput() {
        return logs().resolve("pods");
    }

    @Override
    Map<String, String> secrets() throws IOException {
        Map<String, String> secrets = new HashMap<>(super.secrets());
        // later releases get the secret of earlier ones in this form
        secrets.put(
                "the encoded token secret",
                Base64.getEncoder().encodeToString(TOKEN_SECRET.substring(0, 18).getBytes(UTF_8)));
        return secrets;
    }
}
