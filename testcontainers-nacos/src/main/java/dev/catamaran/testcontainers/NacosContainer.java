package dev.catamaran.testcontainers;

import com.github.dockerjava.api.command.InspectContainerResponse;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Paths;
import java.time.Duration;
import java.util.Arrays;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * A Nacos server with embedded storage. {@link #start} returns once it accepts registrations and
 * configs.
 *
 * <p>Supported image: {@code nacos/nacos-server}, from 1.3 to 3.2.
 *
 * <p>Exposed ports: 8848 (HTTP) and 9848 (gRPC). SDKs call gRPC at the HTTP port plus 1000, so the
 * two are mapped to a random pair of host ports with that distance.
 */
public class NacosContainer extends GenericContainer<NacosContainer> {

    static final int HTTP_PORT = 8848;
    static final String ADMIN = "nacos";

    private static final DockerImageName DEFAULT_IMAGE_NAME =
            DockerImageName.parse("nacos/nacos-server");
    private static final int GRPC_OFFSET = 1000;
    private static final int PORT_ATTEMPTS = 5;

    /** Empty without authentication. */
    private String password = "";

    /** The server's own account of a failed start. */
    private String errors = "";

    private boolean started;

    public NacosContainer(String dockerImageName) {
        this(DockerImageName.parse(dockerImageName));
    }

    @SuppressWarnings("this-escape")
    public NacosContainer(DockerImageName dockerImageName) {
        super(dockerImageName);
        dockerImageName.assertCompatibleWith(DEFAULT_IMAGE_NAME);
        withEnv("MODE", "standalone");
        withEnv("JVM_XMS", "256m");
        withEnv("JVM_XMX", "512m");
        withEnv("JVM_XMN", "128m");
        // later releases do not start without these, even with authentication disabled
        withEnv(
                "NACOS_AUTH_TOKEN",
                "VGhpcyBzZWNyZXQgaXMgcHVibGljLCBhbmQgaXMgb25seSBmb3IgdGVzdGluZy4u");
        withEnv("NACOS_AUTH_IDENTITY_KEY", "serverIdentity");
        withEnv("NACOS_AUTH_IDENTITY_VALUE", "security");
        setAuthentication(false);
        waitingFor(new NacosWaitStrategy(this).withStartupTimeout(Duration.ofMinutes(3)));
    }

    /** Enables authentication, and gives the administrator {@code nacos} this password. */
    public NacosContainer withAuthentication(String password) {
        if (password.trim().isEmpty()) {
            throw new IllegalArgumentException(
                    "Nacos takes no blank password. Give one, or leave out withAuthentication");
        }
        this.password = password;
        setAuthentication(true);
        return this;
    }

    private void setAuthentication(boolean enabled) {
        // Nacos 3.x has separate switches for its admin API and its console
        for (String api : Arrays.asList("", "ADMIN_", "CONSOLE_")) {
            withEnv("NACOS_AUTH_" + api + "ENABLE", Boolean.toString(enabled));
            // the image of 3.0.0 lacks some of those variables, but Spring reads these in any
            withEnv("NACOS_CORE_AUTH_" + api + "ENABLED", Boolean.toString(enabled));
        }
    }

    /**
     * Adds a jar to the server's plugins. On Nacos 3.2, SDKs of 1.x need {@code
     * nacos-api-legacy-adapter}.
     */
    public NacosContainer withPlugin(MountableFile jar) {
        return withCopyFileToContainer(
                jar, "/home/nacos/plugins/" + Paths.get(jar.getResolvedPath()).getFileName());
    }

    /** The value for an SDK's {@code serverAddr}, as {@code host:port}. */
    public String getServerAddress() {
        return getHost() + ":" + getMappedPort(HTTP_PORT);
    }

    /** The URL before {@code /v1} or {@code /v3}. */
    public String getHttpUrl() {
        return "http://"
                + getServerAddress()
                + getEnvMap()
                        .getOrDefault("SERVER_SERVLET_CONTEXTPATH", "/nacos")
                        .replaceFirst("/$", "");
    }

    /** The administrator's name; empty without authentication. */
    public String getUsername() {
        return password.isEmpty() ? "" : ADMIN;
    }

    /** The administrator's password; empty without authentication. */
    public String getPassword() {
        return password;
    }

    /** The address and any credentials, for {@code NacosFactory}. */
    public Properties getClientProperties() {
        Properties properties = new Properties();
        properties.setProperty("serverAddr", getServerAddress());
        if (!password.isEmpty()) {
            properties.setProperty("username", ADMIN);
            properties.setProperty("password", password);
        }
        return properties;
    }

    @Override
    protected void configure() {
        int port = freePortPair();
        addExposedPorts(HTTP_PORT, HTTP_PORT + GRPC_OFFSET);
        setPortBindings(
                Arrays.asList(
                        port + ":" + HTTP_PORT,
                        (port + GRPC_OFFSET) + ":" + (HTTP_PORT + GRPC_OFFSET)));
    }

    /**
     * Chooses other ports if a second test, or a program on a remote engine's machine, has the
     * first ones.
     */
    @Override
    public void start() {
        if (isShouldBeReused()) {
            // Testcontainers would neither find the container again nor remove it
            throw new UnsupportedOperationException(
                    "A NacosContainer cannot be reused, because each start chooses new host ports."
                            + " Share one container between tests through a static field instead");
        }
        for (int attempt = 1; ; attempt++) {
            try {
                started = false;
                super.start();
                started = true;
                return;
            } catch (ContainerLaunchException e) {
                Throwable root = e;
                while (root.getCause() != null) {
                    root = root.getCause();
                }
                String cause = String.valueOf(root.getMessage());
                if (attempt == PORT_ATTEMPTS
                        || !cause.matches(
                                "(?is)Status 500.*(already (allocated|in use)|ports are not"
                                        + " available).*")) {
                    throw new ContainerLaunchException("Nacos did not start: " + cause + errors, e);
                }
            }
        }
    }

    /** After a failed start, this is the last chance to read the log. */
    @Override
    protected void containerIsStopping(InspectContainerResponse info) {
        if (!started) {
            errors = ServerErrors.in(getLogs());
        }
    }

    /** Waits for a server whose container has been started again. */
    void awaitRestart() {
        try {
            waitUntilContainerStarted();
        } catch (ContainerLaunchException e) {
            throw new ContainerLaunchException(
                    "Nacos did not restart: " + e.getMessage() + ServerErrors.in(getLogs()), e);
        }
    }

    /** The range lies below the ports that systems give to outgoing connections. */
    private static int freePortPair() {
        return ThreadLocalRandom.current()
                .ints(100, 20_000, 31_000)
                .filter(port -> isFree(port) && isFree(port + GRPC_OFFSET))
                .findFirst()
                .orElseThrow(
                        () ->
                                new ContainerLaunchException(
                                        "No pair of ports from 20000 to 32000 is free"));
    }

    private static boolean isFree(int port) {
        try {
            new ServerSocket(port).close();
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
