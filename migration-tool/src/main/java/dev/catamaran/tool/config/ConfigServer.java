package dev.catamaran.tool.config;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.ConfigProbes;
import dev.catamaran.tool.live.nacos.Detection;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.model.config.Namespace;
import dev.catamaran.tool.model.config.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A live server, and its database if that was named. */
public final class ConfigServer implements ConfigSource {

    private final ConfigClient client;
    private final Optional<ConfigDatabase> database;
    private final int parallel;

    ConfigServer(ConfigClient client, Optional<ConfigDatabase> database, int parallel) {
        this.client = client;
        this.database = database;
        this.parallel = parallel;
    }

    /**
     * Finds out what the server is, and checks that it runs on the database.
     *
     * @param parallel most calls at once
     */
    public static ConfigServer connect(
            ServerAddress address,
            Credentials credentials,
            Optional<ConfigDatabase> database,
            int parallel)
            throws IOException {
        LiveServer server = new LiveServer(address, credentials);
        try {
            ConfigClient client = new ConfigClient(server, Detection.of(server));
            if (database.isPresent()) {
                new DatabaseReader(database.get(), client, parallel).requireSameAsServer();
            }
            return new ConfigServer(client, database, parallel);
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    public ConfigClient client() {
        return client;
    }

    Optional<ConfigDatabase> database() {
        return database;
    }

    int parallel() {
        return parallel;
    }

    @Override
    public Optional<String> whyNot(Part part) throws IOException {
        if (part != Part.USERS || database.isPresent()) {
            return Optional.empty();
        }
        return new ConfigProbes(client)
                .whyNoDerby()
                .map(
                        answer ->
                                ("the users of %s can be read only by SQL, and it answers no query"
                                     + " (%s). Name its MySQL database (--from-db, --to-db); on"
                                     + " embedded Derby, log in as an administrator, and from 2.4"
                                     + " set nacos.config.derby.ops.enabled=true")
                                        .formatted(client.server().address(), answer));
    }

    /** Whether both were given the same database. */
    boolean sharesDatabaseWith(ConfigServer other) {
        return database.isPresent()
                && database.map(ConfigDatabase::place)
                        .equals(other.database.map(ConfigDatabase::place));
    }

    /** Why the part cannot be written to it; empty if it can. */
    Optional<String> whyNotWritten(Part part) {
        return part != Part.USERS || database.isPresent()
                ? Optional.empty()
                : Optional.of(
                        "users are written by SQL, because no API of Nacos takes a password hash."
                                + " Name the target's MySQL database with --to-db");
    }

    @Override
    public void read(Set<Part> parts, Snapshot into, Progress progress) throws IOException {
        if (parts.contains(Part.NAMESPACES)) {
            Optional<List<Namespace>> listed = client.namespaces().list();
            if (listed.isEmpty()) {
                throw new RefusedException(
                        client.server().address()
                                + " has no list of namespaces. Name a server that runs with its"
                                + " console, or leave namespaces out");
            }
            for (Namespace namespace : listed.get()) {
                into.add(client.namespaces().described(namespace));
            }
        }
        if (parts.contains(Part.CONFIGS)) {
            if (database.isPresent()) {
                new DatabaseReader(database.get(), client, parallel).read(into, progress);
            } else {
                new ApiReader(client, parallel, into).read(progress);
            }
        }
        if (parts.contains(Part.USERS)) {
            if (database.isPresent()) {
                UserTables.read(database.get(), client, into);
            } else {
                UserTables.readEmbedded(client, into);
            }
        }
    }

    @Override
    public List<String> blindSpots(Set<Part> parts) {
        List<String> spots = new ArrayList<>();
        if (database.isEmpty() && parts.contains(Part.CONFIGS)) {
            spots.add(
                    "the API of %s lists no releases for tags and no beta whose config is absent%s; only its database shows them (--from-db, --to-db)"
                            .formatted(
                                    client.server().address(),
                                    client.isV3()
                                            ? ", and hides the fields use, effect and schema"
                                            : ""));
        }
        if (client.isV3() && parts.contains(Part.CONFIGS)) {
            spots.add(
                    "of the AI registry, only the files that Nacos keeps as configs are read;"
                            + " catamaran schema dump also has the resources");
        }
        return spots;
    }

    @Override
    public void close() {
        client.server().close();
    }
}
