package dev.catamaran.testcontainers;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.Network;
import org.testcontainers.lifecycle.Startable;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;

/**
 * Three Nacos servers with embedded storage. Each keeps its address and its data over a restart.
 */
public class NacosCluster implements Startable {

    /** Nacos 1.4.3 does not start under a host name without a dot. */
    private static final List<String> HOSTS =
            Arrays.asList("nacos-0.test", "nacos-1.test", "nacos-2.test");

    private final Network network = Network.newNetwork();
    private final List<NacosContainer> servers = new ArrayList<>();

    public NacosCluster(String dockerImageName) {
        this(DockerImageName.parse(dockerImageName));
    }

    public NacosCluster(DockerImageName dockerImageName) {
        String members =
                HOSTS.stream()
                        .map(host -> host + ":" + NacosContainer.HTTP_PORT)
                        .collect(Collectors.joining(" "));
        for (String host : HOSTS) {
            servers.add(
                    new NacosContainer(dockerImageName)
                            .withNetwork(network)
                            .withNetworkAliases(host)
                            .withCreateContainerCmdModifier(create -> create.withHostName(host))
                            .withEnv("MODE", "cluster")
                            .withEnv("EMBEDDED_STORAGE", "embedded")
                            .withEnv("PREFER_HOST_MODE", "hostname")
                            .withEnv("NACOS_SERVERS", members)
                            // a stopped container has no DNS record, and may return with another IP
                            // address
                            .withEnv(
                                    "JAVA_OPT",
                                    "-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1"));
        }
    }

    /** Enables authentication, and gives the administrator {@code nacos} this password. */
    public NacosCluster withAuthentication(String password) {
        return withEachServer(server -> server.withAuthentication(password));
    }

    /** Configures all servers alike, for example with a plugin or an external database. */
    public NacosCluster withEachServer(Consumer<NacosContainer> configuration) {
        servers.forEach(configuration);
        return this;
    }

    public List<NacosContainer> getServers() {
        return Collections.unmodifiableList(servers);
    }

    /** The value for an SDK's {@code serverAddr}: all three addresses, separated by commas. */
    public String getServerAddress() {
        return servers.stream()
                .map(NacosContainer::getServerAddress)
                .collect(Collectors.joining(","));
    }

    /** The addresses and any credentials, for {@code NacosFactory}. */
    public Properties getClientProperties() {
        Properties properties = servers.get(0).getClientProperties();
        properties.setProperty("serverAddr", getServerAddress());
        return properties;
    }

    /** Starts the servers together, since none is ready without a majority. */
    @Override
    public void start() {
        try {
            Startables.deepStart(servers).join();
        } catch (CompletionException e) {
            stop();
            throw new ContainerLaunchException("The cluster did not start: " + e.getMessage(), e);
        }
    }

    @Override
    public void stop() {
        servers.forEach(NacosContainer::stop);
        network.close();
    }

    /** Stops server 0, 1 or 2 as {@code docker stop} does. */
    public void stopServer(int index) {
        NacosContainer server = started(index);
        if (server.isRunning()) {
            server.getDockerClient().stopContainerCmd(server.getContainerId()).exec();
        }
    }

    /** Kills server 0, 1 or 2, which gets no chance to shut down. */
    public void killServer(int index) {
        NacosContainer server = started(index);
        if (server.isRunning()) {
            server.getDockerClient().killContainerCmd(server.getContainerId()).exec();
        }
    }

    /**
     * Restarts server 0, 1 or 2, whether it runs or not. Once a majority runs, this waits until all
     * running servers accept writes.
     */
    public void restartServer(int index) {
        stopServer(index);
        NacosContainer server = started(index);
        server.getDockerClient().startContainerCmd(server.getContainerId()).exec();
        List<NacosContainer> others =
                servers.stream()
                        .filter(other -> !other.equals(server) && other.isRunning())
                        .collect(Collectors.toList());
        if (!others.isEmpty()) {
            server.awaitRestart();
            others.forEach(NacosContainer::awaitRestart);
        }
    }

    private NacosContainer started(int index) {
        if (index < 0 || index >= servers.size()) {
            throw new IllegalArgumentException(
                    "The cluster has the servers 0, 1 and 2, not " + index);
        }
        if (servers.get(index).getContainerId() == null) {
            throw new IllegalStateException("The cluster does not run. Call start() first");
        }
        return servers.get(index);
    }
}
