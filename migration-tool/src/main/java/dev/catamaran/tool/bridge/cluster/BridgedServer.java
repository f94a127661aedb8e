package dev.catamaran.tool.bridge.cluster;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.BadReplyException;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.ClusterApi;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.ConfigProbes;
import dev.catamaran.tool.live.nacos.Detection;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.Namespaces;
import dev.catamaran.tool.live.nacos.RegistryWriter;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** One server of a cluster. Its version is found at the first call that it answers. */
public final class BridgedServer implements AutoCloseable {

    /** For the few calls that the shared client repeats. The bridge has its own retries. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final LiveServer server;
    private final LongAdder calls = new LongAdder();
    private volatile @Nullable ServerKind kind;

    BridgedServer(ServerAddress address, Credentials credentials) {
        server = new LiveServer(address, credentials, PATIENCE);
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
        return new Catalog(this::send, kind());
    }

    public Instances writer() throws IOException {
        return new Instances(this::send, kind());
    }

    public Namespaces namespaces() throws IOException {
        return new Namespaces(server, kind());
    }

    public ConfigClient configs() throws IOException {
        return new ConfigClient(server, kind());
    }

    /** False for a server that runs naming alone, as a Catamaran member without upstream does. */
    public boolean servesConfigs() throws IOException {
        return new ConfigProbes(configs()).servesConfigs();
    }

    /** The addresses in the cluster's member list; none if this user may not read it. */
    public Set<String> memberList() throws IOException {
        return new ClusterApi(server::probe, kind()).addresses();
    }

    /** The namespaces that have services, as far as the server tells this user. */
    Set<String> namespacesInUse() throws IOException {
        try {
            return catalog().names(doubt -> {}).map(Map::keySet).orElse(Set.of());
        } catch (BadReplyException refused) {
            return Set.of();
        }
    }

    /** Sends a request once. Rights may lack for one namespace only, which is no outage. */
    private ServerReply send(ServerCall call) throws IOException {
        calls.increment();
        ServerReply reply = server.once(call).requireServing();
        if (reply.isForbidden()) {
            throw new BadReplyException(reply);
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
