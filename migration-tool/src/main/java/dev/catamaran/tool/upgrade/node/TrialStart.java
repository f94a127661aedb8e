package dev.catamaran.tool.upgrade.node;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServedConfig;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.callers.ReadSample;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Proves that a node's Nacos 2.x starts with the node's settings, Java and start script, and serves
 * a login and a config from the real database.
 *
 * @param node the node's address in the member list, which names its test config
 * @param comparesContent whether it must also serve what the server at that address does
 * @param sample the reads that both servers must answer alike; empty for no replay
 */
public record TrialStart(
        Path home,
        Path nacos,
        Member node,
        Path javaHome,
        Path workDir,
        boolean comparesContent,
        Optional<ReadSample> sample) {

    /** Begins the first line of the result. */
    public static final String STARTED = "The target started";

    private static final Duration START_LIMIT = Duration.ofMinutes(4);
    private static final Duration SERVE_LIMIT = Duration.ofSeconds(25);
    private static final Duration POLL = Duration.ofMillis(250);

    /** Supplies an admin's login; asked only if logins are on. */
    @FunctionalInterface
    public interface Admin {
        Credentials read() throws IOException;
    }

    /** The server did not start or did not serve. Holds no secret. */
    public static final class Failure extends Exception {

        private final List<String> log;

        Failure(String cause, List<String> log) {
            super(cause);
            this.log = List.copyOf(log);
        }

        /** The end of the server's log. */
        public List<String> log() {
            return log;
        }
    }

    /**
     * Starts, tests and stops the server.
     *
     * @return what it served, as a sentence
     * @throws IOException if it could not be set up
     */
    public String run(Map<String, String> environment, Admin admin)
            throws IOException, Failure, InterruptedException {
        if (!Files.isExecutable(javaHome.resolve("bin/java"))) {
            // startup.sh would silently take another Java
            throw new IOException(javaHome + " has no bin/java. Name a JDK or JRE by --java-home.");
        }
        try (ScratchCopy copy = ScratchCopy.of(nacos, workDir)) {
            copy.configure(home, PortProbe.freeLoopbackAddress(), environment);
            boolean needsLogin = copy.hasLogins() || copy.protectsAdminApi();
            Credentials login = needsLogin ? admin.read() : Credentials.NONE;
            if (needsLogin && login.isNone()) {
                throw new IOException(
                        "authentication is enabled. Pass an administrator's name and password on"
                                + " two lines of standard input.");
            }
            TrialComparison comparison =
                    TrialComparison.begin(
                            node, copy.address().context(), login, comparesContent, sample);
            copy.addData(home);
            List<String> compared;
            StartupLog log = new StartupLog(copy.logs(), copy.secrets());
            try (ScriptedServer server = ScriptedServer.start(copy, javaHome, environment)) {
                awaitReady(server, copy.address(), log);
                copy.requireManagementPort();
                exercise(copy.address(), login, node, copy.hasLogins());
                compared = comparison.requireIn(copy.address(), login, copy.hasOwnStore());
            } catch (IOException e) {
                copy.keepLogs();
                String why = log.redacted(String.valueOf(e.getMessage()));
                throw new Failure(
                        "the trial server of %s: %s. Its logs are in %s"
                                .formatted(node, why, copy.logs()),
                        e instanceof Replay.AnswersDifferException ? List.of() : log.tail());
            }
            return STARTED
                    + " with the settings of %s and served %s."
                            .formatted(node, login.isNone() ? "a config" : "a login and a config")
                    + compared.stream().map("\n"::concat).collect(Collectors.joining());
        } catch (Refusal refusal) {
            throw new IOException(refusal.getMessage(), refusal);
        }
    }

    private static void awaitReady(ScriptedServer server, ServerAddress address, StartupLog log)
            throws IOException, InterruptedException {
        long deadline = Ticker.SYSTEM.nowMs() + START_LIMIT.toMillis();
        while (!isReady(address) || log.awaitsConsole()) {
            if (!server.isAlive() || log.reportsFailure()) {
                throw new IOException("it did not start: " + cause(server, log));
            }
            if (Ticker.SYSTEM.nowMs() > deadline) {
                String last = log.rootCause();
                throw new IOException(
                        "it was not ready after %d minutes. If this machine is busy, run again when it has a core to spare. Its last output: %s"
                                .formatted(
                                        START_LIMIT.toMinutes(), last.isEmpty() ? "none" : last));
            }
            Ticker.SYSTEM.pause(POLL);
        }
    }

    private static String cause(ScriptedServer server, StartupLog log) throws IOException {
        String logged = log.rootCause();
        if (!logged.isEmpty()) {
            return logged;
        }
        return server.isAlive()
                ? "it reports a failed start, and its logs name no cause"
                : "its process has ended, and its logs name no cause (startup.sh ended with exit code %d)"
                        .formatted(server.exitCode());
    }

    /** Whether a starting Nacos 2.x says that it is ready. */
    public static boolean isReady(ServerAddress address) {
        try (LiveServer server =
                new LiveServer(address, Credentials.NONE, SERVE_LIMIT, Duration.ofSeconds(5))) {
            return new ServerApi(server::probe, kind(server)).isReady();
        } catch (IOException notListening) {
            return false;
        }
    }

    static boolean isNacos3(ServerAddress address) throws IOException {
        try (LiveServer server = new LiveServer(address, Credentials.NONE)) {
            return kind(server).equals(ServerKind.ANY_WITH_V3);
        }
    }

    static ServerKind kind(LiveServer server) throws IOException {
        String version = new ServerApi(server::probe, ServerKind.ANY_WITH_V3).state().version();
        return Trait.NACOS_3.test(version) ? ServerKind.ANY_WITH_V3 : ServerKind.ANY_WITH_V1;
    }

    /** Publishes, reads and deletes a config, and checks that any login for clients protects it. */
    public static void exercise(
            ServerAddress address, Credentials login, Member node, boolean clientsLogIn)
            throws IOException, InterruptedException {
        String dataId = "prove-" + node.toString().replaceAll("[^A-Za-z0-9.]", "-");

        String content = UUID.randomUUID().toString();
        try (LiveServer server = new LiveServer(address, login, SERVE_LIMIT);
                LiveServer anonymous = new LiveServer(address, Credentials.NONE)) {
            ServedConfig config = new ServedConfig("CATAMARAN_UPGRADE", dataId, kind(anonymous));
            awaitLogin(server);
            server.call(config.publication(content)).requireOk();
            ServerReply deleted;
            try {
                awaitContent(server, config, content);
                if (clientsLogIn
                        && !login.isNone()
                        && !anonymous.probe(config.reading()).isForbidden()) {
                    throw new IOException(
                            "authentication is enabled, but the trial server did not refuse an"
                                    + " anonymous read");
                }
                if (config.kind().isV3()) {
                    callAsHttpClient(server, config, content);
                }
            } finally {
                deleted = server.call(config.removal());
            }
            deleted.requireOk();
        }
    }

    /**
     * The driver uses the v3 API, so it would not notice a v1 API that fails. On 3.2 that API comes
     * from a plugin which the operator builds. A server without that API passes, because the check
     * names its callers.
     */
    private static void callAsHttpClient(LiveServer server, ServedConfig config, String content)
            throws IOException {
        ServedConfig v1 = new ServedConfig(config.group(), config.dataId());
        Instances naming = new Instances(server::probe);
        InstanceRecord instance =
                Instances.plain(
                        ServiceKey.of("", config.group(), config.dataId()),
                        "127.0.2.1",
                        9,
                        true,
                        Map.of());
        for (ServerCall call :
                List.of(
                        v1.publication(content),
                        v1.reading(),
                        naming.registration(instance),
                        naming.heartbeat(instance),
                        naming.listing(instance.service()),
                        naming.edit(instance),
                        naming.removal(instance),
                        v1.removal())) {
            if (server.probe(call).status() == HttpURLConnection.HTTP_INTERNAL_ERROR) {
                throw new IOException(
                        "it answers 500 to %s, which HTTP clients call through the v1 API. If the target has the legacy adapter, build that jar for this Nacos release, with -Dmaven.compiler.parameters=true"
                                .formatted(call));
            }
        }
    }

    /** With nacos.core.auth.caching.enabled, Nacos knows no user for 5 s after its start. */
    private static void awaitLogin(LiveServer server) throws IOException, InterruptedException {
        long deadline = Ticker.SYSTEM.nowMs() + SERVE_LIMIT.toMillis();
        while (true) {
            try {
                server.token();
                return;
            } catch (IOException refused) {
                if (Ticker.SYSTEM.nowMs() > deadline) {
                    throw refused;
                }
            }
            Ticker.SYSTEM.pause(POLL);
        }
    }

    /** Nacos fills its cache after it has answered the publish. */
    private static void awaitContent(LiveServer server, ServedConfig config, String content)
            throws IOException, InterruptedException {
        long deadline = Ticker.SYSTEM.nowMs() + SERVE_LIMIT.toMillis();
        while (!serves(server, config, content)) {
            if (Ticker.SYSTEM.nowMs() > deadline) {
                throw new IOException("it took a config, but did not serve the new value");
            }
            Ticker.SYSTEM.pause(POLL);
        }
    }

    /** Nacos answers 409 while it writes that cache. */
    private static boolean serves(LiveServer server, ServedConfig config, String content)
            throws IOException {
        ServerReply reply = server.call(config.reading());
        return reply.isOk() && config.content(reply).equals(Optional.of(content));
    }
}
