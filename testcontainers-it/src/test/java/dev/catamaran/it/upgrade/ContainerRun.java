package dev.catamaran.it.upgrade;

import dev.catamaran.history.instances.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** One test on a {@link ContainerNode}, with logins on. The scenario starts the cluster. */
final class ContainerRun extends ClusterRun {

    static final String CATAMARAN_IMAGE = "localhost/catamaran:test";

    /** Holds the images of {@code images.sh} from one run to the next. */
    static final Path IMAGE_CACHE =
            Path.of(System.getProperty("catamaran.it.images", "target/images")).toAbsolutePath();

    /** The folder in which the driver saves the settings, and so the secrets. */
    static final String WORKSPACE = "catamaran-upgrade";

    private static final Duration WRITE_PAUSE = Duration.ofSeconds(2);

    interface Scenario {
        void play(ContainerRun run) throws IOException;
    }

    final HostsSupplies supplies;

    /** Has a copy of nacos-docker for each version, in a folder of that name. */
    final Path nacosDocker;

    /** Its folder is {@code node} in this run's. */
    final ContainerNode node;

    private final Background background = new Background();
    private List<String> servers = List.of();

    private ContainerRun(Path folder, HostsSupplies supplies, Path nacosDocker, ContainerNode node)
            throws IOException {
        super(folder, true);
        this.supplies = supplies;
        this.nacosDocker = nacosDocker;
        this.node = node;
        Files.createDirectories(logs());
    }

    /**
     * Plays a scenario in {@code target/containers/NAME}, and prints and saves its summary however
     * it ends. Aborts the test if something is not supplied.
     *
     * @param version of the Nacos that runs first
     * @param programs what the platform needs
     * @param saveLogs copies the servers' logs to {@link #logs} while the node still runs
     */
    static void play(
            String name,
            String version,
            List<String> programs,
            Scenario scenario,
            Scenario saveLogs)
            throws IOException {
        HostsSupplies supplies =
                HostsSupplies.require(version, programs, ContainerNode.searchPath());
        Path nacosDocker = HostsSupplies.path("catamaran.it.nacos-docker", "");
        Path folder = Path.of("target", "containers", name).toAbsolutePath();
        ContainerNode node = new ContainerNode(folder.resolve("node"));
        // A killed run leaves its node up.
        node.close();
        ContainerRun run = new ContainerRun(folder, supplies, nacosDocker, node);
        try (node;
                Background background = run.background) {
            run.attempt(scenario);
            run.stopApplications();
            run.attempt(saveLogs);
            background.assertNoFailure();
        } catch (IOException | AssertionError e) {
            run.softly.fail("the node failed: " + e, e);
        }
        run.conclude();
    }

    private void attempt(Scenario scenario) {
        try {
            scenario.play(this);
        } catch (IOException | RuntimeException | AssertionError e) {
            softly.fail("the scenario ended early: " + e, e);
        }
    }

    /** The name that {@code images.sh} gives the image of the supplied Nacos 2.x. */
    String nacos2Image() {
        return supplies.nacos2()
                .getFileName()
                .toString()
                .replaceFirst("nacos-server-(.*)\\.tar\\.gz", "localhost/nacos-server:$1");
    }

    /** Starts the applications, which reach the three servers at these addresses. */
    void connect(List<String> addresses) throws IOException {
        connect(addresses, addresses);
    }

    /** The same for clients that know only these endpoints. Audits and probes go to each server. */
    void connect(List<String> addresses, List<String> endpoints) throws IOException {
        servers = addresses;
        ProcessArguments arguments = watchForSecrets();
        background.repeat(
                Duration.ofSeconds(1),
                () -> {
                    node.processes().forEach(arguments::read);
                    ProcessHandle.current().descendants().forEach(arguments::read);
                });
        startApplications(addresses, endpoints, ContainerNode.IP, WRITE_PAUSE);
    }

    /** A pod's logs go with the pod, and a lost write could not be traced without them. */
    void keepLogsOfReplacedPods() {
        background.repeat(
                Duration.ofSeconds(2), () -> node.linkPodLogs(logs().resolve("containers")));
    }

    /** Lets the driver start a member from an image with a wrong token secret. */
    void undoAMemberOf(String image) throws IOException {
        note("fault: a member with a wrong token secret");
        Path file = driver.folder().resolve(HostsDriver.FILE);
        String sound = Files.readString(file);
        Files.writeString(file, sound.replace(CATAMARAN_IMAGE, image));
        expectUndo(
                PlantedFault.WRONG_TOKEN_SECRET.name(),
                PlantedFault.WRONG_TOKEN_SECRET.cause,
                () ->
                        figures().where(Observation::isListingOfMember).stream()
                                .mapToLong(Observation::from)
                                .min()
                                .orElse(Recording.NEVER));
        assertVersion(1);
        Files.writeString(file, sound);
    }

    /** Rolls one server and takes it back, and then rolls all, with both generations of clients. */
    void rollWithARollback(String from, String to, String deployment) throws IOException {
        initRoll(to, deployment);
        long began = System.currentTimeMillis();
        driver.expect(0, "upgrade", HostsDriver.FILE, "--until", "roll-1");
        driver.expect(0, "upgrade", "rollback", HostsDriver.FILE);
        assertRelease(from);
        audit();
        judgeRoll("one server and back", began);
        roll(to);
    }

    void initRoll(String to, String deployment) throws IOException {
        prepareRoll();
        probe("before");
        driver.init(
                deployment,
                "--image=" + CATAMARAN_IMAGE,
                "--nacos2-image=localhost/nacos-server:" + to);
    }

    /** Each server must be a Nacos of this major version, and no member. */
    void assertVersion(int major) throws IOException {
        for (String server : servers) {
            String state =
                    """
                    curl -sm 10 http://%1$s/nacos/v1/console/server/state || true
                    curl -sm 10 -o /dev/null -w ' member:%%{http_code}' \
                        http://%1$s/catamaran/v1/status || true
                    """;
            softly.assertThat(node.shell(state.formatted(server)))
                    .as("the server at %s", server)
                    .contains("\"version\":\"" + major + ".")
                    .endsWith("member:404");
        }
    }

    @Override
    ProcessBuilder asOperator(List<String> command) {
        return node.command(command);
    }

    @Override
    Path logs() {
        return folder.resolve("logs");
    }

    @Override
    Map<String, String> secrets() {
        return Map.of("the token secret", TOKEN_SECRET, "the admin's password", Logins.PASSWORD);
    }

    @Override
    List<Path> filesWithoutSecrets() throws IOException {
        Path workspace = driver.folder().resolve(WORKSPACE);
        return filesIn(driver.folder()).stream().filter(one -> !one.startsWith(workspace)).toList();
    }
}
