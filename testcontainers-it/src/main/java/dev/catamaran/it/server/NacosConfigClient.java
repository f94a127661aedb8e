package dev.catamaran.it.server;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The config service of a published Java client, in a class loader of its own. */
public final class NacosConfigClient implements AutoCloseable {

    private static final String GROUP = "DEFAULT_GROUP";
    private static final String LOCAL_IP = "com.alibaba.nacos.client.local.ip";
    private static final long READ_LIMIT_MS = 3_000;

    private final ClassLoader loader;
    private final Object service;

    private NacosConfigClient(ClassLoader loader, Object service) {
        this.loader = loader;
        this.service = service;
    }

    /**
     * A client that knows some servers.
     *
     * @param folder for its snapshots; give each client its own
     * @param ip what a 2.x client names as its address; servers know a 1.x client by its socket
     * @param settings further properties of the client, such as {@code username}
     * @throws ReleaseUnavailable if its jars cannot be had
     */
    public static synchronized NacosConfigClient connect(
            String version,
            List<String> servers,
            Path folder,
            String ip,
            Map<String, String> settings)
            throws IOException {
        ClassLoader loader = NacosClient.newLoader(version);
        System.setProperty("JM.LOG.PATH", folder.toString());
        System.setProperty("JM.SNAPSHOT.PATH", folder.toString());
        System.setProperty(LOCAL_IP, ip);
        try {
            // both classes keep what they read first, so later clients cannot change it
            NacosClient.inside(
                    loader,
                    () -> {
                        if (!version.startsWith("1.")) {
                            loader.loadClass("com.alibaba.nacos.api.utils.NetUtils")
                                    .getMethod("localIP")
                                    .invoke(null);
                        }
                        return Class.forName(
                                "com.alibaba.nacos.client.config.impl.LocalConfigInfoProcessor",
                                true,
                                loader);
                    });
        } finally {
            System.clearProperty(LOCAL_IP);
        }
        return new NacosConfigClient(
                loader, NacosClient.service("createConfigService", loader, servers, settings));
    }

    /**
     * What an application reads: the server's answer, or the snapshot if there is none.
     *
     * @return empty if the client takes the config for absent
     * @throws IOException if the client may not read it
     */
    public Optional<String> read(String dataId) throws IOException {
        Object content =
                NacosClient.inside(
                        loader,
                        () ->
                                service.getClass()
                                        .getMethod(
                                                "getConfig", String.class, String.class, long.class)
                                        .invoke(service, dataId, GROUP, READ_LIMIT_MS));
        return Optional.ofNullable((String) content);
    }

    /**
     * Returns when the publish is acknowledged.
     *
     * @throws IOException if it is not; it may have been done all the same
     */
    public void publish(String dataId, String content) throws IOException {
        Object acknowledged =
                NacosClient.inside(
                        loader,
                        () ->
                                service.getClass()
                                        .getMethod(
                                                "publishConfig",
                                                String.class,
                                                String.class,
                                                String.class)
                                        .invoke(service, dataId, GROUP, content));
        if (!Boolean.TRUE.equals(acknowledged)) {
            throw new IOException("the publish of " + dataId + " was not acknowledged");
        }
    }

    /** Passes every change of a config to {@code listener}; a deletion is empty. */
    public void listen(String dataId, Consumer<Optional<String>> listener) throws IOException {
        InvocationHandler handler =
                (self, method, args) ->
                        switch (method.getName()) {
                            case "receiveConfigInfo" -> {
                                listener.accept(Optional.ofNullable((String) args[0]));
                                yield null;
                            }
                            case "hashCode" -> System.identityHashCode(self);
                            case "equals" -> self == args[0];
                            case "toString" -> "listener of " + dataId;
                            default -> null;
                        };
        NacosClient.inside(
                loader,
                () -> {
                    Class<?> type =
                            loader.loadClass("com.alibaba.nacos.api.config.listener.Listener");
                    Object proxy = Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler);
                    service.getClass()
                            .getMethod("addListener", String.class, String.class, type)
                            .invoke(service, dataId, GROUP, proxy);
                    return proxy;
                });
    }

    @Override
    public void close() throws IOException {
        NacosClient.inside(
                loader,
                () -> {
                    service.getClass().getMethod("shutDown").invoke(service);
                    return service;
                });
    }
}
