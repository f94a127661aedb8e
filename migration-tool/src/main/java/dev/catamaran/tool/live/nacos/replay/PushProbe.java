package dev.catamaran.tool.live.nacos.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.live.Polling;
import dev.catamaran.tool.live.nacos.GrpcConnection;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServedConfig;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.zip.GZIPInputStream;

/**
 * Subscribes to a service or a config of its own as a client does, changes it, and sees whether the
 * server reports the change.
 *
 * @param group of the services and configs that it creates, and removes again
 */
public record PushProbe(LiveServer server, ServerKind kind, String group) {
    public static final String LONG_POLL = "long-poll";
    public static final String GRPC = "grpc";

    private static final String UDP = "udp ";
    private static final String FIRST_IP = "127.0.2.2";
    private static final String CHANGED_IP = "127.0.2.3";
    private static final Duration LIMIT = Duration.ofSeconds(6);
    private static final Duration STEP = Duration.ofMillis(100);

    /** The channel on which an HTTP client with this user agent expects pushes. */
    public static String udp(String userAgent) {
        return UDP + userAgent;
    }

    public static boolean isUdp(String channel) {
        return channel.startsWith(UDP);
    }

    /**
     * Whether a change arrives on a channel.
     *
     * @throws IOException if the server does not take the subscription or the change
     */
    public boolean arrive(String channel) throws IOException {
        String name = "push-" + UUID.randomUUID();
        InstanceRecord instance =
                Instances.plain(ServiceKey.of("", group, name), CHANGED_IP, 9, true, Map.of());
        ServedConfig config = new ServedConfig(group, name, kind);
        Instances instances = new Instances(server::once, kind);
        try {
            return switch (channel) {
                case LONG_POLL -> arriveByLongPoll(config);
                case GRPC -> arriveByGrpc(instances, instance, config);
                default -> arriveByUdp(instances, instance, channel.substring(UDP.length()));
            };
        } finally {
            if (!channel.equals(LONG_POLL)) {
                server.probe(instances.removal(instance));
            }
            if (!isUdp(channel)) {
                server.probe(config.removal());
            }
        }
    }

    private boolean arriveByUdp(Instances instances, InstanceRecord instance, String userAgent)
            throws IOException {
        // Nacos 1.3 takes no subscription to a service that does not exist
        InstanceRecord first = Instances.plain(instance.service(), FIRST_IP, 9, true, Map.of());
        instances.register(first);
        try (DatagramSocket inbox = new DatagramSocket(0, ownAddress())) {
            server.once(
                            new Instances(server::once)
                                    .listing(instance.service())
                                    .with("clientIP", inbox.getLocalAddress().getHostAddress())
                                    .with("udpPort", Integer.toString(inbox.getLocalPort()))
                                    .header("User-Agent", userAgent))
                    .requireOk();
            instances.register(instance);
            inbox.setSoTimeout((int) LIMIT.toMillis());
            // the first push can precede the change
            return Polling.repeat(
                            () -> receive(inbox),
                            push -> push.filter(text -> !text.contains(CHANGED_IP)).isPresent(),
                            pace -> pace.withMaxDuration(LIMIT))
                    .filter(text -> text.contains(CHANGED_IP))
                    .isPresent();
        } finally {
            server.probe(instances.removal(first));
        }
    }

    /** The address from which this machine reaches the server. Connecting sends no packet. */
    private InetAddress ownAddress() throws IOException {
        URI http = URI.create(server.address().root());
        try (DatagramSocket route = new DatagramSocket()) {
            route.connect(HostNames.resolve(http.getHost()), http.getPort());
            return route.getLocalAddress();
        }
    }

    private static Optional<String> receive(DatagramSocket inbox) throws IOException {
        byte[] bytes = new byte[65_535];
        DatagramPacket packet = new DatagramPacket(bytes, bytes.length);
        try {
            inbox.receive(packet);
        } catch (SocketTimeoutException none) {
            return Optional.empty();
        }
        InputStream in = new ByteArrayInputStream(bytes, 0, packet.getLength());
        // Nacos compresses a push of over 1 KB, and any other begins with a brace
        try (InputStream plain = bytes[0] == '{' ? in : new GZIPInputStream(in)) {
            return Optional.of(new String(plain.readAllBytes(), UTF_8));
        }
    }

    private boolean arriveByLongPoll(ServedConfig config) throws IOException {
        CompletableFuture<ServerReply> answer =
                CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return server.once(config.longPoll(LIMIT));
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        task -> new Thread(task, "long-poll").start());
        // the server must hold the poll before the change
        Polling.repeat(
                answer::isDone, done -> !done, pace -> pace.withDelay(STEP).withMaxAttempts(5));
        server.once(config.publication("changed")).requireOk();
        try {
            return answer.join().requireOk().text().contains(config.dataId());
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure
                    && failure.getCause() instanceof SocketTimeoutException) {
                // Nacos holds a poll for at least 10 s, which is longer than the client waits
                return false;
            }
            throw new IOException("the long poll broke off", e);
        }
    }

    private boolean arriveByGrpc(Instances instances, InstanceRecord instance, ServedConfig config)
            throws IOException {
        try (GrpcConnection client = GrpcConnection.withNamingClient(server)) {
            ServiceKey service = instance.service();
            GrpcConnection.requireSuccess(
                    client.request(
                            "SubscribeServiceRequest",
                            Map.of(
                                    "namespace",
                                    service.namespace(),
                                    "groupName",
                                    group,
                                    "serviceName",
                                    service.name(),
                                    "clusters",
                                    "",
                                    "subscribe",
                                    true)));
            Map<String, String> listened =
                    Map.of("tenant", "", "group", group, "dataId", config.dataId(), "md5", "");
            GrpcConnection.requireSuccess(
                    client.request(
                            "ConfigBatchListenRequest",
                            Map.of("listen", true, "configListenContexts", List.of(listened))));
            instances.register(instance);
            server.once(config.publication("changed")).requireOk();
            return Polling.repeat(
                    () ->
                            client.hasReceived(CHANGED_IP)
                                    && client.hasReceived("ConfigChangeNotifyRequest"),
                    arrived -> !arrived,
                    pace -> pace.withDelay(STEP).withMaxDuration(LIMIT));
        }
    }
}
