package dev.catamaran.it.server;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A published Java client of some version, from 1.1.4 on, in a class loader of its own: several
 * versions live side by side, and none comes onto our own class path.
 */
public final class NacosClient implements AutoCloseable {

    private static final String API = "com.alibaba.nacos.api.";
    private static final String GROUP = "DEFAULT_GROUP";
    private static final String LOCAL_IP = "com.alibaba.nacos.client.naming.local.ip";

    private final String version;
    private final URLClassLoader loader;
    private final Map<String, String> settings;
    private final Object naming;

    private NacosClient(
            String version, URLClassLoader loader, Map<String, String> settings, Object naming) {
        this.settings = Map.copyOf(settings);
        this.version = version;
        this.loader = loader;
        this.naming = naming;
    }

    /**
     * The jars of a client, without what writes logs, so that it writes none; some versions get the
     * interface for that from there, too.
     */
    private record Client(String version) implements Jars {

        @Override
        public String folder() {
            return "client-" + version;
        }

        @Override
        public String pom() {
            return """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>dev.catamaran.real</groupId>
              <artifactId>client</artifactId>
              <version>%1$s</version>
              <packaging>pom</packaging>
              <dependencies><dependency>
                <groupId>com.alibaba.nacos</groupId>
                <artifactId>nacos-client</artifactId>
                <version>%1$s</version>
                <exclusions><exclusion>
                  <groupId>ch.qos.logback</groupId>
                  <artifactId>*</artifactId>
                </exclusion></exclusions>
              </dependency><dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-api</artifactId>
                <version>1.7.36</version>
              </dependency></dependencies>
            </project>
            """
                    .formatted(version);
        }
    }

    /**
     * Makes sure that a client can be had, downloading what is missing.
     *
     * @throws ReleaseUnavailable if it cannot
     */
    public static void fetch(String version) throws IOException {
        ClassPaths.here().of(new Client(version));
    }

    /**
     * A client that knows some servers.
     *
     * @param version of the client
     * @param servers addresses
     * @param folder for what it keeps on disk
     * @throws ReleaseUnavailable if its jars cannot be had
     */
    public static NacosClient connect(String version, List<String> servers, Path folder)
            throws IOException {
        return connect(version, servers, folder, Map.of());
    }

    /**
     * The same with further properties of the client, such as {@code username}.
     *
     * @throws ReleaseUnavailable if its jars cannot be had
     */
    public static NacosClient connect(
            String version, List<String> servers, Path folder, Map<String, String> settings)
            throws IOException {
        // read once by whichever client is loaded first
        System.setProperty("JM.LOG.PATH", folder.toString());
        System.setProperty("JM.SNAPSHOT.PATH", folder.toString());
        System.setProperty("com.alibaba.nacos.naming.cache.dir", folder.toString());
        // servers push to this address by UDP; left alone, a client names a network interface
        if (servers.stream().allMatch(server -> server.startsWith("127."))) {
            System.setProperty(LOCAL_IP, "127.0.0.1");
        } else {
            System.clearProperty(LOCAL_IP);
        }
        URLClassLoader loader = newLoader(version);
        try {
            return create(version, loader, servers, settings);
        } catch (IOException e) {
            loader.close();
            throw e;
        }
    }

    static URLClassLoader newLoader(String version) throws IOException {
        List<URL> jars = new ArrayList<>();
        for (Path jar : ClassPaths.here().of(new Client(version))) {
            jars.add(url(jar));
        }
        return new URLClassLoader(
                version, jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /**
     * Another client of this version, with its own connection and heartbeats. It shares this
     * client's classes, so it starts in milliseconds; either may be closed first.
     */
    public NacosClient another(List<String> servers) throws IOException {
        return create(version, loader, servers, settings);
    }

    private static NacosClient create(
            String version,
            URLClassLoader loader,
            List<String> servers,
            Map<String, String> settings)
            throws IOException {
        return new NacosClient(
                version,
                loader,
                settings,
                service("createNamingService", loader, servers, settings));
    }

    /** Calls a method of {@code NacosFactory}. */
    static Object service(
            String factoryMethod,
            ClassLoader loader,
            List<String> servers,
            Map<String, String> settings)
            throws IOException {
        Properties properties = new Properties();
        properties.putAll(settings);
        properties.setProperty("serverAddr", String.join(",", servers));
        Object service =
                inside(
                        loader,
                        () ->
                                loader.loadClass(API + "NacosFactory")
                                        .getMethod(factoryMethod, Properties.class)
                                        .invoke(null, properties));
        return requireNonNull(service, "no client");
    }

    private static URL url(Path jar) throws MalformedURLException {
        return jar.toUri().toURL();
    }

    /** Something done by reflection. */
    interface Call {
        Object go() throws ReflectiveOperationException;
    }

    /** Clients look for their parts in the loader of the calling thread. */
    static Object inside(ClassLoader loader, Call call) throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return call.go();
        } catch (InvocationTargetException e) {
            throw new IOException(String.valueOf(e.getCause()), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IOException("no such client: " + e, e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Registers a persistent instance; returns when that is acknowledged. */
    public void register(String service, String ip, int port, Map<String, String> labels)
            throws IOException {
        change("registerInstance", service, instance(ip, port, labels, false));
    }

    public void deregister(String service, String ip, int port) throws IOException {
        change("deregisterInstance", service, instance(ip, port, Map.of(), false));
    }

    /** Registers an ephemeral instance, which this client keeps alive until it is closed. */
    public void registerEphemeral(String service, String ip, int port) throws IOException {
        registerEphemeral(service, ip, port, Map.of());
    }

    /** The same with metadata. */
    public void registerEphemeral(String service, String ip, int port, Map<String, String> metadata)
            throws IOException {
        change("registerInstance", service, instance(ip, port, new HashMap<>(metadata), true));
    }

    public void deregisterEphemeral(String service, String ip, int port) throws IOException {
        change("deregisterInstance", service, instance(ip, port, new HashMap<>(), true));
    }

    private void change(String method, String service, Object instance) throws IOException {
        inside(
                loader,
                () ->
                        naming.getClass()
                                .getMethod(method, String.class, String.class, instance.getClass())
                                .invoke(naming, service, GROUP, instance));
    }

    private Object instance(String ip, int port, Map<String, String> labels, boolean ephemeral)
            throws IOException {
        return inside(
                loader,
                () -> {
                    Class<?> type = loader.loadClass(API + "naming.pojo.Instance");
                    Object instance = type.getConstructor().newInstance();
                    type.getMethod("setIp", String.class).invoke(instance, ip);
                    type.getMethod("setPort", int.class).invoke(instance, port);
                    type.getMethod("setEphemeral", boolean.class).invoke(instance, ephemeral);
                    type.getMethod("setMetadata", Map.class).invoke(instance, labels);
                    return instance;
                });
    }

    /** The instances of a service as the server has them now, as {@code ip:port labels}. */
    public Set<String> find(String service) throws IOException {
        Object found =
                inside(
                        loader,
                        () ->
                                naming.getClass()
                                        .getMethod(
                                                "getAllInstances",
                                                String.class,
                                                String.class,
                                                boolean.class)
                                        .invoke(naming, service, GROUP, false));
        return names((List<?>) found);
    }

    private Set<String> names(List<?> instances) throws IOException {
        TreeSet<String> names = new TreeSet<>();
        for (Object instance : instances) {
            names.add(
                    String.valueOf(
                            inside(
                                    loader,
                                    () -> {
                                        Class<?> type = instance.getClass();
                                        return type.getMethod("getIp").invoke(instance)
                                                + ":"
                                                + type.getMethod("getPort").invoke(instance)
                                                + " "
                                                + type.getMethod("getMetadata").invoke(instance);
                                    })));
        }
        return names;
    }

    /** What a service had when the client was last told of it. */
    public static final class Subscription {
        private final AtomicInteger events = new AtomicInteger();
        private volatile Set<String> last = Set.of();

        public Set<String> last() {
            return last;
        }

        public int events() {
            return events.get();
        }
    }

    /** Wants to be told of a service from now on. */
    public Subscription subscribe(String service) throws IOException {
        Subscription subscription = new Subscription();
        listen(
                service,
                instances -> {
                    subscription.last = names(instances);
                    subscription.events.incrementAndGet();
                });
        return subscription;
    }

    /**
     * An instance as a listener is told of it.
     *
     * @param address {@code ip:port}
     */
    public record Instance(String address, boolean healthy, boolean enabled) {}

    /** Passes every list of a service that the client's listener gets to {@code listener}. */
    public void subscribe(String service, Consumer<List<Instance>> listener) throws IOException {
        listen(
                service,
                instances -> {
                    List<Instance> all = new ArrayList<>();
                    for (Object one : instances) {
                        all.add(
                                new Instance(
                                        get(one, "getIp") + ":" + get(one, "getPort"),
                                        (Boolean) get(one, "isHealthy"),
                                        (Boolean) get(one, "isEnabled")));
                    }
                    listener.accept(all);
                });
    }

    private Object get(Object bean, String getter) throws IOException {
        return inside(loader, () -> bean.getClass().getMethod(getter).invoke(bean));
    }

    private interface Listener {
        void onInstances(List<?> instances) throws IOException;
    }

    private void listen(String service, Listener listener) throws IOException {
        InvocationHandler handler =
                (self, method, args) ->
                        switch (method.getName()) {
                            case "onEvent" -> {
                                listener.onInstances((List<?>) get(args[0], "getInstances"));
                                yield null;
                            }
                            case "hashCode" -> System.identityHashCode(self);
                            case "equals" -> self == args[0];
                            default -> method.getName();
                        };
        inside(
                loader,
                () -> {
                    Class<?> type = loader.loadClass(API + "naming.listener.EventListener");
                    Object proxy = Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler);
                    return naming.getClass()
                            .getMethod("subscribe", String.class, String.class, type)
                            .invoke(naming, service, GROUP, proxy);
                });
    }

    /** Ends the client, where its version can end. It deregisters nothing, as in a crash. */
    @Override
    public void close() throws IOException {
        try {
            inside(
                    loader,
                    () -> {
                        naming.getClass().getMethod("shutDown").invoke(naming);
                        return naming;
                    });
        } catch (IOException e) {
            if (!(e.getCause() instanceof NoSuchMethodException)) {
                throw e;
            }
        }
        // its threads may still load classes: the loader is left to the end of the process
    }

    @Override
    public String toString() {
        return "client " + version;
    }
}
