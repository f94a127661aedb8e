package dev.catamaran.tool.rehearse.applications;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Creates Nacos clients of both generations. They have the same class names, so 1.4 comes from the
 * class path and 2.x from a class loader of its own.
 */
final class ClientLibraries {

    /** Where the build puts the jars of the 2.x client, below the tool's libraries. */
    private static final String FOLDER_2X = "nacos-client-2";

    private static final String NACOS = "com.alibaba.nacos.";

    /** Both clients register the same metric names in this library's static registry. */
    private static final String PROMETHEUS = "io.prometheus.";

    /** Held in a field because java.util.logging forgets the level of an unreferenced logger. */
    private static final Logger GRPC_LOG = Logger.getLogger(NACOS + "shaded");

    private final ClassLoader loader2x;
    private final Set<Generation> started = EnumSet.noneOf(Generation.class);

    private ClientLibraries(ClassLoader loader2x) {
        this.loader2x = loader2x;
    }

    /**
     * Finds the 2.x client beside the tool's jar.
     *
     * @throws IOException if it is not there
     */
    static ClientLibraries besideTool() throws IOException {
        return at(toolCode().resolveSibling("lib"));
    }

    static ClientLibraries at(Path lib) throws IOException {
        Path folder2x = lib.resolve(FOLDER_2X);
        List<URL> urls = jars(folder2x, "*.jar");
        if (urls.isEmpty()) {
            throw new IOException(
                    "the Nacos 2.x client is missing from "
                            + folder2x
                            + ". Build again with: mvn -B -DskipTests package");
        }
        urls.addAll(jars(lib, "simpleclient*.jar"));
        urls.add(toolCode().toUri().toURL());
        // gRPC warns of every lost connection, and a rehearsal loses them on purpose
        GRPC_LOG.setLevel(Level.OFF);
        return new ClientLibraries(new Loader2x(urls));
    }

    private static List<URL> jars(Path folder, String glob) throws IOException {
        List<URL> urls = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, glob)) {
                for (Path jar : jars) {
                    urls.add(jar.toUri().toURL());
                }
            }
        }
        return urls;
    }

    private static Path toolCode() throws IOException {
        URL location = ClientLibraries.class.getProtectionDomain().getCodeSource().getLocation();
        try {
            return Path.of(location.toURI());
        } catch (URISyntaxException e) {
            throw new IOException("the tool was not loaded from a file: " + location, e);
        }
    }

    /**
     * The first client of a generation starts alone. It fills the library's static plugin cache,
     * and a second one would take the half-filled cache for complete.
     */
    NamingClient connect(Generation generation, List<String> members, String group)
            throws IOException {
        synchronized (started) {
            if (!started.contains(generation)) {
                NamingClient first = create(generation, members, group);
                started.add(generation);
                return first;
            }
        }
        return create(generation, members, group);
    }

    private NamingClient create(Generation generation, List<String> members, String group)
            throws IOException {
        if (generation == Generation.V1) {
            return new NacosNamingClient(members, group);
        }
        try {
            return loader2x.loadClass(NacosNamingClient.class.getName())
                    .asSubclass(NamingClient.class)
                    .getConstructor(List.class, String.class)
                    .newInstance(members, group);
        } catch (InvocationTargetException e) {
            throw new IOException("the Nacos 2.x client did not start: " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new IOException("the Nacos 2.x client cannot be loaded: " + e, e);
        }
    }

    /** Loads the client, its metrics and the adapter anew, and shares all other libraries. */
    private static final class Loader2x extends URLClassLoader {

        private static final List<String> OWN =
                List.of(NACOS, PROMETHEUS, NacosNamingClient.class.getName());

        static {
            registerAsParallelCapable();
        }

        Loader2x(List<URL> urls) {
            super("nacos-client-2", urls.toArray(URL[]::new), NamingClient.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (OWN.stream().noneMatch(name::startsWith)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }

        /** The client reads its version, which it tells the server, from a resource. */
        @Override
        public @Nullable URL getResource(String name) {
            URL own = findResource(name);
            return own == null ? super.getResource(name) : own;
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return name.contains(NACOS) ? findResources(name) : super.getResources(name);
        }
    }
}
