package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reaches the network of each server's pod through an ephemeral container with NET_ADMIN, which has
 * Catamaran's image. Such a container can be added to a running pod, and takes no room on its node.
 * Thread-safe.
 */
final class PodNetworks implements PacketFilter.Nodes {

    static final String CONTAINER = "catamaran-filter-";

    /** Each use renews this file, and the container ends when it has been idle for 15 minutes. */
    private static final String USED = "/dev/shm/catamaran-filter";

    private static final String WAIT =
            "trap exit TERM; touch %1$s; while [ -n \"$(find %1$s -mmin -15)\" ]; do sleep 20 & wait; done"
                    .formatted(USED);

    private static final Duration START_LIMIT = Duration.ofSeconds(20);

    /** Whether the server has a connection from this port, which a proxy would have replaced. */
    static final String FIND_CONNECTION =
            "cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | grep -E ':%04X [0-9A-F]+:%04X 01 ';"
                    + " true";

    private final ServiceEndpoints.Api api;
    private final PlatformContext context;
    private final UpgradeFile file;
    private final Kubernetes target;
    private boolean tried;
    private Optional<Obstacle> obstacle = Optional.empty();

    /** Why the pods can have no packet filter, and what the operator can do about it. */
    record Obstacle(String reason, String remedy) {

        /** Clients that call a Service with a cluster IP are kept away by its selector. */
        static final String USE_SERVICE =
                "point all applications at a Service with a cluster IP, from which the driver takes"
                        + " each pod before it stops";

        static Optional<Obstacle> of(String reason, String remedy) {
            return Optional.of(new Obstacle(reason, remedy));
        }
    }

    PodNetworks(ServiceEndpoints.Api api, PlatformContext context) {
        this.api = api;
        this.context = context;
        this.file = context.file();
        this.target = file.deployment(Kubernetes.class).orElseThrow();
    }

    /** Why the pods can have no packet filter. It is found out once, and changes no pod. */
    synchronized Optional<Obstacle> obstacle() throws IOException, InterruptedException {
        if (!file.packetFilter()) {
            return Obstacle.of("the upgrade file has packet-filter: false", "remove that key");
        }
        for (String address : file.addresses()) {
            Optional<Pod> pod = tried ? Optional.empty() : runningPod(address);
            if (pod.isPresent()) {
                obstacle = findObstacle(pod.get(), Member.parse(address).orElseThrow().port());
                tried = true;
            }
        }
        return obstacle;
    }

    private Optional<Obstacle> findObstacle(Pod pod, int port)
            throws IOException, InterruptedException {
        if (pod.json().at("/spec/hostNetwork").asBoolean(false)) {
            return Obstacle.of("they use the network of their node", Obstacle.USE_SERVICE);
        }
        try {
            api.get().addEphemeralContainer(pod, container(pod), true);
        } catch (IOException refused) {
            String answer = String.valueOf(refused.getMessage());
            return answer.contains("cannot patch")
                    ? Obstacle.of(
                            "the driver may not add ephemeral containers, which the role admin does"
                                    + " not allow either",
                            grant())
                    : Obstacle.of(
                            "an ephemeral container with NET_ADMIN is refused (%s)"
                                    .formatted(answer),
                            "use Kubernetes 1.23 or later, and let the namespace's policies admit such a container during the job. For Pod Security Admission: kubectl label --overwrite namespace %s pod-security.kubernetes.io/enforce=privileged"
                                    .formatted(target.namespace()));
        }
        // the driver's own pod has the same image
        List<String> findProgram = List.of("sh", "-c", "PATH=$PATH:/usr/sbin command -v nft");
        if (context.programs().ask(findProgram, CommandProcess.Input.NONE).exitCode() != 0) {
            return Obstacle.of(
                    "the image %s lacks the program nft".formatted(target.image()),
                    "build that image again");
        }
        return isBehindProxy(pod, port)
                ? Obstacle.of(
                        "a proxy, such as the sidecar of a service mesh, hides the addresses of"
                                + " their callers",
                        Obstacle.USE_SERVICE)
                : Optional.empty();
    }

    /**
     * The commands that give the driver's service account the right, for the servers' pods alone.
     */
    private String grant() {
        String account = new ObjectNames(target.workload()).upgrade();
        String pods =
                target.isDeployment()
                        ? ""
                        : file.addresses().stream()
                                .map(address -> " --resource-name=" + Kubernetes.pod(address))
                                .collect(Collectors.joining());
        return "have a cluster administrator run: kubectl -n %1$s create role %2$s-filter --verb=patch --resource=pods/ephemeralcontainers%3$s && kubectl -n %1$s create rolebinding %2$s-filter --role=%2$s-filter --serviceaccount=%1$s:%2$s"
                .formatted(target.namespace(), account, pods);
    }

    @Override
    public String remedy(String address) {
        return Obstacle.USE_SERVICE;
    }

    private boolean isBehindProxy(Pod pod, int port) throws IOException, InterruptedException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(pod.ip(), port), 2_000);
            String script = FIND_CONNECTION.formatted(port, socket.getLocalPort());
            return api.get().shell(pod.name(), target.container()).text(script).isBlank();
        } catch (ConnectException | SocketTimeoutException stopped) {
            // a proxy would have accepted the connection
            return false;
        }
    }

    /** The pod at a server's address, if it runs and is not the idle one between two servers. */
    Optional<Pod> runningPod(String address) throws IOException, InterruptedException {
        return api.get()
                .findPod(Kubernetes.pod(address))
                .filter(Pod::isRunning)
                .filter(pod -> !pod.requestedImage(target.container()).equals(target.image()));
    }

    /** Starts the missing containers now, because a delay of writes has no time for that. */
    void startContainers() throws IOException, InterruptedException {
        for (String address : file.addresses()) {
            network(address);
        }
    }

    @Override
    public Optional<PacketFilter.Network> network(String address)
            throws IOException, InterruptedException {
        Optional<Pod> pod = obstacle().isPresent() ? Optional.empty() : runningPod(address);
        if (pod.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> running = runningContainer(pod.get());
        Bash shell =
                api.get()
                        .bash(
                                pod.get().name(),
                                running.isPresent() ? running.get() : start(pod.get()));
        Bash renewing = script -> shell.run("touch " + USED + "\n" + script);
        return Optional.of(new PacketFilter.Network(renewing, "", probes(pod.get(), address)));
    }

    /** The ports at which the rules refuse clients. */
    Set<Integer> filteredPorts(String address) {
        int port = Member.parse(address).orElseThrow().port();
        return Set.of(port, port + 1000);
    }

    private PacketFilter.Probes probes(Pod pod, String address) {
        Set<Integer> ports = new TreeSet<>();
        Set<String> paths = new TreeSet<>();
        for (JsonNode container : pod.json().at("/spec/containers")) {
            for (String kind : PodTemplates.PROBES) {
                ports.add(Workload.probedPort(container, container.path(kind)));
                // the rules match the beginning of a request
                paths.add(
                        Json.text(container.path(kind), "/httpGet/path")
                                .replaceFirst("(?s)[^\\w/.-].*", ""));
            }
        }
        ports.retainAll(filteredPorts(address));
        paths.remove("");
        return new PacketFilter.Probes(Json.text(pod.json(), "/status/hostIP"), ports, paths);
    }

    boolean hasContainer(String address) throws IOException, InterruptedException {
        return runningPod(address).flatMap(PodNetworks::runningContainer).isPresent();
    }

    private static Optional<String> runningContainer(Pod pod) {
        return pod.runningEphemeralContainer(CONTAINER);
    }

    /** Two threads that add it at once choose the same name, and so add only one. */
    private String start(Pod pod) throws IOException, InterruptedException {
        JsonNode container = container(pod);
        String name = Json.text(container, "/name");
        if (!Json.names(pod.json(), "/spec/ephemeralContainers").contains(name)) {
            api.get().addEphemeralContainer(pod, container, false);
        }
        Pod now =
                new Waiter(api.get(), START_LIMIT, context.ticker())
                        .forPod(
                                pod.name(),
                                one ->
                                        !one.uid().equals(pod.uid())
                                                || one.isDeleted()
                                                || runningContainer(one).isPresent());
        return runningContainer(now)
                .orElseThrow(() -> new IOException(pod.name() + " was deleted"));
    }

    /**
     * An ephemeral container cannot be restarted, so each has the number of those that have ended.
     */
    private JsonNode container(Pod pod) {
        long ended =
                Json.list(pod.json(), "/status/ephemeralContainerStatuses").stream()
                        .filter(status -> Json.text(status, "/name").startsWith(CONTAINER))
                        .filter(status -> status.path("state").has("terminated"))
                        .count();
        ObjectNode container = Json.object().put("name", CONTAINER + ended);
        container.put("image", target.image()).put("imagePullPolicy", "IfNotPresent");
        container.set("command", Json.of(List.of("sh", "-c", Json.literal(WAIT))));
        container.withArray("/securityContext/capabilities/add").add("NET_ADMIN");
        return container;
    }

    @Override
    public Bash shell(String address) throws IOException {
        return api.get().bash(Kubernetes.pod(address), target.container());
    }

    /** DNS may still have the address of the previous pod, or none. */
    @Override
    public InetAddress resolve(String address) throws IOException, InterruptedException {
        return InetAddress.getByName(api.get().pod(Kubernetes.pod(address)).ip());
    }

    @Override
    public Set<String> peers() throws IOException, InterruptedException {
        List<Pod> pods = new ArrayList<>(api.get().pods(file.addresses()));
        if (file.hasMembers()) {
            api.get()
                    .findPod(new ObjectNames(target.workload()).companionPod())
                    .ifPresent(pods::add);
        }
        return pods.stream()
                .map(Pod::ip)
                .filter(ip -> !ip.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
