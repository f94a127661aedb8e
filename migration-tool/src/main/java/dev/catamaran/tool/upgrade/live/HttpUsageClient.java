package dev.catamaran.tool.upgrade.live;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.upgrade.impact.Usage;
import dev.catamaran.tool.upgrade.impact.UsageClient;
import dev.catamaran.tool.upgrade.plan.Client;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads listeners, metrics and the authentication switch from running servers. */
record HttpUsageClient(Function<String, NodeReader> nodes) implements UsageClient {
    private static final int PARALLEL = 8;

    @Override
    public List<Usage.Listener> listeners(String address, List<Client> clients) throws IOException {
        NodeReader node = nodes.apply(address);
        if (node.kind().isV3()) {
            // 3.x reports every listener of the default namespace alike
            return List.of();
        }
        // the server tells listeners apart only by address, so a gRPC client stands for its host
        Map<String, Client> byAddress = new TreeMap<>();
        for (Client one : clients) {
            byAddress.merge(one.address(), one, (first, other) -> first.grpc() ? first : other);
        }
        Catalog catalog = new Catalog(node.server()::once);
        return Parallel.map(
                        List.copyOf(byAddress.values()),
                        PARALLEL,
                        client ->
                                catalog.listenedToBy(client.address()).stream()
                                        .map(config -> new Usage.Listener(client, config))
                                        .toList())
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public boolean requiresLogin(String address) throws IOException {
        return !nodes.apply(address).anonymous().probe(Catalog.cheapRead()).isOk();
    }

    @Override
    public boolean servesOldApi(String address) throws IOException {
        NodeReader node = nodes.apply(address);
        return ReadRequest.isV1Served(node.server(), node.kind());
    }

    @Override
    public String metrics(String address) throws IOException {
        ServerReply metrics = new ServerApi(nodes.apply(address).anonymous()::probe).prometheus();
        return metrics.isOk() ? metrics.text() : "";
    }

    @Override
    public String contentType(String address, ReadRequest read) throws IOException {
        ServerReply reply = nodes.apply(address).server().probe(read.call());
        return reply.header("Content-Type")
                .filter(any -> reply.isOk())
                .orElse("")
                .replaceFirst(";.*", "");
    }
}
