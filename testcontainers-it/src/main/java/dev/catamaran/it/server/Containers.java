package dev.catamaran.it.server;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;

/** Containers on a network of this JVM, which leads nowhere else. */
final class Containers {

    /** The usual port: each server has an address of its own. */
    private static final int PORT = 8848;

    private static final String LABEL = "catamaran.it";
    private static final String RANGE = "10.213.";
    private static final int SUBNET_TRIES = 20;

    /** The first two addresses are those of the network and of this machine in it. */
    private static final int FIRST_HOST = 2;

    private static final int LAST_HOST = 254;

    private final String image;
    private final String network;
    private final String subnet;
    private final AtomicInteger nextHost = new AtomicInteger(FIRST_HOST);

    private Containers(String image, String network, String subnet) {
        this.image = image;
        this.network = network;
        this.subnet = subnet;
    }

    /** Made when it is first asked for, once in a JVM. */
    private static final class Here {
        private static final Made MADE = make();
    }

    private record Made(@Nullable Containers containers, String whyNot) {}

    /** Why there can be none on this machine; empty if there can. */
    static Optional<String> whyNot() {
        return Optional.of(Here.MADE.whyNot()).filter(why -> !why.isEmpty());
    }

    /**
     * The containers of this JVM.
     *
     * @throws IOException if there can be none
     */
    static Containers here() throws IOException {
        Containers containers = Here.MADE.containers();
        if (containers == null) {
            throw new IOException("no containers on this machine: " + Here.MADE.whyNot());
        }
        return containers;
    }

    /** Whether this is the address of a container. */
    static boolean has(String address) {
        return address.startsWith(RANGE);
    }

    /**
     * Without these settings Testcontainers pulls two images of its own, for minutes if it cannot.
     */
    private static void demandNoHiddenPulls() throws IOException {
        boolean pullsNothing =
                Boolean.parseBoolean(System.getenv("TESTCONTAINERS_RYUK_DISABLED"))
                        && System.getenv("TESTCONTAINERS_HOST_OVERRIDE") != null;
        if (!pullsNothing && !Boolean.getBoolean(Images.PULL)) {
            throw new IOException(
                    "Testcontainers would pull images; set TESTCONTAINERS_RYUK_DISABLED=true"
                            + " and TESTCONTAINERS_HOST_OVERRIDE=localhost, or -D"
                            + Images.PULL
                            + "=true");
        }
    }

    private static Made make() {
        try {
            Commands.docker("version", "--format", "{{.Server.Version}}");
            demandNoHiddenPulls();
            sweep();
            String java = System.getProperty("java.home");
            String image = image(java);
            String name = LABEL + "-" + ProcessHandle.current().pid();
            String subnet = network(name);
            Containers made = new Containers(image, name, subnet);
            Runtime.getRuntime().addShutdownHook(new Thread(made::remove, "remove-containers"));
            // an engine elsewhere, or without rights, has the network where nobody here reaches it
            if (NetworkInterface.getByInetAddress(InetAddress.getByName(subnet + ".1")) == null) {
                throw new IOException("the engine's networks are not on this machine");
            }
            Commands.docker(
                    "run", "--rm", "--network", name, image, java + "/bin/java", "-version");
            if (!DockerClientFactory.instance().isDockerAvailable()) {
                throw new IOException("Testcontainers does not find the engine; set DOCKER_HOST");
            }
            return new Made(made, "");
        } catch (IOException e) {
            System.err.println("NO CONTAINERS on this machine: " + e.getMessage());
            return new Made(null, String.valueOf(e.getMessage()));
        }
    }

    /** Ends what a JVM that was killed has left. */
    private static void sweep() throws IOException {
        for (String container : left("ps", "--all")) {
            Commands.docker("rm", "--force", container);
        }
        for (String network : left("network", "ls")) {
            Commands.docker("network", "rm", network);
        }
    }

    private static List<String> left(String... list) throws IOException {
        List<String> command = new ArrayList<>(List.of(list));
        command.addAll(List.of("--filter", "label=" + LABEL));
        command.addAll(List.of("--format", "{{.ID}} {{.Label \"" + LABEL + "\"}}"));
        return Commands.docker(command.toArray(String[]::new))
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(found -> ProcessHandle.of(Long.parseLong(found[1])).isEmpty())
                .map(found -> found[0])
                .toList();
    }

    private static String image(String java) throws IOException {
        String version = System.getProperty("java.runtime.version").replaceAll("[^0-9.]+", "-");
        String name = LABEL + "-base:" + version + "-" + Integer.toHexString(java.hashCode());
        if (Commands.docker("images", "--quiet", name).isEmpty()) {
            Path script = Files.createTempFile("java-image", ".sh");
            try (InputStream in =
                    requireNonNull(
                            Containers.class.getResourceAsStream("java-image.sh"),
                            "java-image.sh is missing from this jar")) {
                Files.write(script, in.readAllBytes());
                Commands.run(List.of("sh", script.toString(), java, name));
            } finally {
                Files.deleteIfExists(script);
            }
        }
        return name;
    }

    /** Makes the network in a range that nobody uses; returns the first three numbers of it. */
    private static String network(String name) throws IOException {
        Random random = new Random();
        for (int i = 1; ; i++) {
            String subnet = RANGE + random.nextInt(256);
            try {
                Commands.docker(
                        "network",
                        "create",
                        "--internal",
                        "--label",
                        LABEL + "=" + ProcessHandle.current().pid(),
                        "--subnet",
                        subnet + ".0/24",
                        name);
                return subnet;
            } catch (IOException e) {
                if (i == SUBNET_TRIES || !String.valueOf(e.getMessage()).contains("overlaps")) {
                    throw e;
                }
            }
        }
    }

    /** Addresses for servers to come, each used once. */
    List<String> addresses(int count) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int host = nextHost.getAndIncrement();
            if (host > LAST_HOST) {
                throw new IOException("no addresses are left in " + network);
            }
            addresses.add(subnet + "." + host + ":" + PORT);
        }
        return addresses;
    }

    /** This machine's Java as an image. */
    String image() {
        return image;
    }

    /** Starts an image of the official layout. */
    RunningServer start(ImageServer server, Seat seat, Path console) throws IOException {
        if (!Images.isAvailable(server.image())) {
            throw new IOException(
                    "the engine has no %s: build it, or check its name and pull it (-D%s=true)"
                            .formatted(server.title(), Images.PULL));
        }
        ServerContainer container = new ServerContainer(server.image(), console);
        container.withEnv(server.environment(seat));
        for (String folder : List.of("data", "logs")) {
            container.mount(seat.home().resolve(folder) + ":" + ImageServer.HOME + "/" + folder);
        }
        return new ContainerServer(run(container, seat), () -> reclaim(seat.home()));
    }

    /** Starts a java command in an image of its jars; the home and class folders are mounted. */
    RunningServer start(
            ServerKind kind,
            List<String> command,
            Map<String, String> environment,
            Seat seat,
            Path console)
            throws IOException {
        List<Path> classPath = Images.classPath(command);
        List<Path> jars = classPath.stream().filter(Files::isRegularFile).toList();
        String owner = owner(seat.home());
        ServerContainer container = new ServerContainer(Images.build(image, kind, jars), console);
        // the defaults are for the start script of the official images
        container.getEnvMap().clear();
        container
                .withEnv(environment)
                .withCommand(command.toArray(String[]::new))
                .withWorkingDirectory(seat.home().toString())
                .withCreateContainerCmdModifier(create -> create.withUser(owner));
        container.mount(seat.home() + ":" + seat.home());
        Stream<Path> archives =
                command.stream()
                        .filter(option -> option.startsWith("-XX:SharedArchiveFile="))
                        .map(option -> Path.of(option.split("=", 2)[1]))
                        .filter(Files::exists);
        Stream.concat(classPath.stream().filter(Files::isDirectory), archives)
                .filter(place -> !place.startsWith(seat.home()))
                .distinct()
                .forEach(place -> container.mount(place + ":" + place + ":ro"));
        return new ContainerServer(run(container, seat), () -> {});
    }

    private ServerContainer run(ServerContainer container, Seat seat) throws IOException {
        String host = Addresses.host(seat.address());
        try {
            container
                    .withNetworkMode(network)
                    .withLabel(LABEL, Long.toString(ProcessHandle.current().pid()))
                    .withCreateContainerCmdModifier(create -> create.withIpv4Address(host))
                    .start();
            return container;
        } catch (RuntimeException e) {
            throw new IOException("cannot start a container at " + seat.address(), e);
        }
    }

    /** Official images write as root; the tests and the next server on the seat need the files. */
    private void reclaim(Path home) {
        try {
            String owner = owner(home);
            if (!owner.startsWith("0:")) {
                Commands.docker(
                        "run",
                        "--rm",
                        "--network=none",
                        "--volume=" + home + ":/home",
                        image,
                        "/bin/chown",
                        "-R",
                        owner,
                        "/home");
            }
        } catch (IOException e) {
            System.err.println("files in " + home + " stay another user's: " + e.getMessage());
        }
    }

    /** What it writes belongs to who runs the tests, and can be removed. */
    private static String owner(Path home) throws IOException {
        return Files.getAttribute(home, "unix:uid") + ":" + Files.getAttribute(home, "unix:gid");
    }

    private void remove() {
        try {
            for (String container :
                    Commands.docker("ps", "--all", "--quiet", "--filter", "network=" + network)
                            .lines()
                            .toList()) {
                Commands.docker("rm", "--force", container);
            }
            Commands.docker("network", "rm", network);
        } catch (IOException e) {
            // the next run sweeps
        }
    }
}
