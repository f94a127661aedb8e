package dev.catamaran.tool.bridge.cluster;

import dev.catamaran.tool.config.ConfigClient;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.Detection;
import dev.catamaran.tool.live.Generation;
import dev.catamaran.tool.live.LiveServer;
import dev.catamaran.tool.live.Namespaces;
import dev.catamaran.tool.live.RegistryWriter;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.ServerCall;
import dev.catamaran.tool.live.ServerKind;
import dev.catamaran.tool.live.ServerReply;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** One server of a cluster. Its version is found at the first call that it answers. */
public final class BridgedServer implements AutoCloseable {

    /** For the few calls that the shared client repeats. The bridge has its own retries. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** A member whose upstreams are merely down gives another reason. */
    private static final String NO_UPSTREAM = "no Nacos server is listed to serve configuration";

    private final LiveServer server;
    private final LongAdder calls = new LongAdder();
    private volatile @Nullable ServerKind kind;

    BridgedServer(ServerAddress address, Credentials credentials) {
        server = new LiveServer(address, credentials, PATIENCE);
    }

    LiveServer server() {
        return server;
    }

    public ServerKind kind() throws IOException {
        ServerKind known = kind;
        if (known == null) {
            known = Detection.of(server);
            kind = known;
        }
        return known;
    }

    public RegistryWriter settingsWriter() throws IOException {
        return new RegistryWriter(server, kind());
    }

    public Catalog catalog() throws IOException {
        return new Catalog(this, kind());
    }

    public InstanceWriter writer() throws IOException {
        return new InstanceWriter(this, kind());
    }

    public Namespaces namespaces() throws IOException {
        return new Namespaces(server, kind());
    }

    public ConfigClient configs() throws IOException {
        return new ConfigClient(server, kind());
    }

    /** False for a server that runs naming alone, as a Catamaran member without upstream does. */
    public boolean servesConfigs() throws IOException {
        boolean v3 = kind().generation() == Generation.V3X;
        ServerCall search =
                ServerCall.of("GET", v3 ? "/v3/admin/cs/config/list" : "/v1/cs/configs")
                        .with("search", "accurate")
                        .with("dataId", "")
                        .with(v3 ? "groupName" : "group", "")
                        .with("pageNo", "1")
                        .with("pageSize", "1");
        ServerReply reply = server.once(search);
        if (reply.status() == 503 && reply.text().contains(NO_UPSTREAM)) {
            return false;
        }
        return !serving(reply).isNoRoute();
    }

    /** Sends a request once. An answer that says the server is not serving is a failure. */
    ServerReply send(ServerCall call) throws IOException {
        calls.increment();
        return serving(server.once(call));
    }

    private static ServerReply serving(ServerReply reply) throws IOException {
        if (reply.status() == 429 || reply.status() >= 502) {
            throw reply.unexpected();
        }
        return reply;
    }

    long calls() {
        return calls.sum();
    }

    @Override
    public String toString() {
        return server.address().toString();
    }

    @Override
    public void close() {
        server.close();
    }
}
