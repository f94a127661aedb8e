package dev.catamaran.tool.jraftdisk;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A jar with RocksDB of one version.
 *
 * @param jar a {@code rocksdbjni-VERSION.jar}
 * @param version the version its name says
 * @param source where it was found, for people
 */
public record RocksLibrary(Path jar, RocksVersion version, String source) {

    private static final Pattern NAME = Pattern.compile("rocksdbjni-([0-9.]+)\\.jar");
    private static final String ENGINE = RocksDoor.class.getPackageName() + ".engine.RocksEngine";

    /** The engine of each jar. Every load unpacks another copy of the native library. */
    private static final Map<Path, LoadedRocks> LOADED = new HashMap<>();

    /**
     * Keeps every class loader alive, because the JVM unloads a native library with its loader.
     * Copies of RocksDB share static data, which points into the copy that initialized it, so
     * unloading one copy crashes the others.
     */
    private static final Set<EngineLoader> PINNED = ConcurrentHashMap.newKeySet();

    public RocksLibrary {
        requireNonNull(jar, "jar is null");
        requireNonNull(version, "version is null");
        requireNonNull(source, "source is null");
    }

    /** The version that the name of a jar says; empty if it is not a jar of RocksDB. */
    static Optional<RocksVersion> versionOf(String fileName) {
        Matcher matcher = NAME.matcher(fileName);
        return matcher.matches() ? RocksVersion.parse(matcher.group(1)) : Optional.empty();
    }

    /**
     * Loads the library. Takes about 0.2 s the first time, and stays loaded until the process ends.
     *
     * <p>If the temporary folder is mounted noexec, the native library is unpacked beside the jar.
     *
     * @throws IOException if the jar cannot be read or has no native library for this platform
     */
    public LoadedRocks load() throws IOException {
        return load(List.of());
    }

    /** As {@link #load()}, with more folders to try for the native library. */
    LoadedRocks load(List<Path> fallbacks) throws IOException {
        synchronized (RocksLibrary.class) {
            LoadedRocks loaded = LOADED.get(jar);
            if (loaded == null) {
                loaded = loadAnywhere(fallbacks);
                LOADED.put(jar, loaded);
            }
            return loaded;
        }
    }

    private LoadedRocks loadAnywhere(List<Path> fallbacks) throws IOException {
        try {
            return new LoadedRocks(load(ENGINE, RocksDoor.class), version);
        } catch (IOException failure) {
            for (Path parent :
                    Stream.concat(Stream.of(jar.resolveSibling(".")), fallbacks.stream())
                            .toList()) {
                try {
                    return loadBelow(parent);
                } catch (IOException e) {
                    failure.addSuppressed(e);
                }
            }
            throw failure;
        }
    }

    LoadedRocks loadBelow(Path parent) throws IOException {
        Path folder = Files.createTempDirectory(parent, "rocksdb");
        // RocksDB does the same with the file in it
        folder.toFile().deleteOnExit();
        return new LoadedRocks(
                instantiate(
                        ENGINE,
                        engine ->
                                (RocksDoor) engine.getConstructor(Path.class).newInstance(folder)),
                version);
    }

    /** Loads another class of the engine's package. */
    <T> T load(String name, Class<T> type) throws IOException {
        return instantiate(name, engine -> type.cast(engine.getConstructor().newInstance()));
    }

    private interface Factory<T> {
        T create(Class<?> engine) throws ReflectiveOperationException;
    }

    @SuppressWarnings("resource") // the classes live as long as the process
    private <T> T instantiate(String engine, Factory<T> factory) throws IOException {
        EngineLoader loader =
                new EngineLoader(jar.toUri().toURL(), RocksDoor.class.getClassLoader());
        PINNED.add(loader);
        try {
            return factory.create(Class.forName(engine, true, loader));
        } catch (ReflectiveOperationException | LinkageError e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IOException(
                    "cannot load RocksDB "
                            + version
                            + " from "
                            + jar
                            + ": "
                            + cause
                            + ". It needs a native library for this platform and a temporary"
                            + " folder that may hold programs (-Djava.io.tmpdir).",
                    e);
        }
    }
}
