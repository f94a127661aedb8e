package dev.catamaran.server.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.InstanceListJson;
import dev.catamaran.server.naming.ServiceSnapshot;
import dev.catamaran.server.naming.ServiceSnapshot.Selection;
import dev.catamaran.server.naming.UserAgent;
import dev.catamaran.server.time.Steady;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pushes changes to Nacos 1.x clients, which subscribe by naming a UDP port when they list a
 * service. A datagram goes only to the caller's own address or into a configured network, because
 * the address that a client names is only its word.
 */
public final class UdpPush implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UdpPush.class);

    private static final int GZIP_FROM_BYTES = 1_024;
    private static final int MAX_DATAGRAM_BYTES = 65_507;

    /** Hosts of this many characters fit a datagram even if they do not compress. */
    private static final int SURELY_FITS = 50_000;

    /** A subscription outlasts the client's next poll by this much. */
    private static final long SLACK_MS = 5_000;

    private final String ip;
    private final List<Ipv4Network> networks;
    private final PushService push;
    private final Supplier<SwitchRecord> switches;
    private final Map<Topic, Armed> armed = new ConcurrentHashMap<>();
    private final Map<String, Subscription> awaited = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong(System.nanoTime() & Long.MAX_VALUE);
    private final Subscription.Channel channel = new DatagramChannel();
    private volatile @Nullable DatagramSocket socket;

    private record Topic(String ip, int port, ServiceKey service, String clusters) {}

    private record Armed(Subscription subscription, long until, boolean isNew) {}

    /**
     * A sender that pushes nothing before {@link #start}.
     *
     * @param ip this member's address
     * @param networks where a client may ask for pushes although it calls from elsewhere
     */
    public UdpPush(
            String ip,
            List<Ipv4Network> networks,
            PushService push,
            Supplier<SwitchRecord> switches) {
        this.ip = ip;
        this.networks = List.copyOf(networks);
        this.push = push;
        this.switches = switches;
    }

    /** Opens the socket; without it clients poll. {@code timer} is the caller's. */
    public void start(ScheduledExecutorService timer) {
        try {
            DatagramSocket opened = new DatagramSocket(new InetSocketAddress(ip, 0));
            socket = opened;
            Thread acks = new Thread(() -> receiveAcks(opened), "udp-push-acks");
            acks.setDaemon(true);
            acks.start();
            timer.scheduleWithFixedDelay(
                    Steady.work("udp-subscribers", this::expire), 1, 1, TimeUnit.SECONDS);
        } catch (SocketException e) {
            LOG.warn("udp-push not-open because=\"{}\"; 1.x clients poll instead", e.getMessage());
        }
    }

    /**
     * Subscribes the caller of a list, or renews its subscription.
     *
     * @param caller its source address and UDP port
     * @param claimedIp the address that it names; empty if none
     * @return whether it can rely on pushes, and so poll less often
     */
    public boolean subscribe(
            ServiceSnapshot snapshot, String clusters, Subscriber caller, String claimedIp) {
        SwitchRecord now = switches.get();
        UserAgent agent = new UserAgent(caller.agent());
        if (socket == null
                || caller.port() <= 0
                || caller.port() > 65_535
                || !agent.takesUdpPush(now)) {
            return false;
        }
        String target =
                networks.stream().anyMatch(network -> network.contains(claimedIp))
                        ? claimedIp
                        : caller.ip();
        Selection selection = new Selection(clusters, false, agent.isJava());
        long until = push.nowMs() + now.whole(SwitchField.DEFAULT_PUSH_CACHE_MILLIS) + SLACK_MS;
        Armed renewed =
                armed.compute(
                        new Topic(target, caller.port(), snapshot.key(), clusters),
                        (topic, known) -> {
                            if (known != null) {
                                return new Armed(known.subscription(), until, false);
                            }
                            Subscriber subscriber =
                                    new Subscriber(
                                            target, caller.port(), caller.agent(), caller.app());
                            Subscription made =
                                    new Subscription(
                                            snapshot.key(), selection, subscriber, channel);
                            return push.add(made) ? new Armed(made, until, true) : null;
                        });
        if (renewed == null) {
            return false;
        }
        if (renewed.isNew()) {
            push.answered(renewed.subscription(), snapshot);
        } else {
            push.polled(renewed.subscription(), snapshot);
        }
        // a source other than the named address may be a proxy, which passes no datagram on
        return (claimedIp.isEmpty() || claimedIp.equals(target))
                && snapshot.hosts(selection).json().length() <= SURELY_FITS;
    }

    private void expire() {
        long now = push.nowMs();
        armed.forEach(
                (topic, known) -> {
                    if (known.until() <= now && armed.remove(topic, known)) {
                        push.remove(known.subscription());
                    }
                });
    }

    private void receiveAcks(DatagramSocket from) {
        byte[] buffer = new byte[GZIP_FROM_BYTES];
        while (!from.isClosed()) {
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            try {
                from.receive(packet);
                String id =
                        Forms.JSON
                                .readTree(buffer, 0, packet.getLength())
                                .path("lastRefTime")
                                .asString("");
                Subscription subscription = awaited.get(id);
                if (subscription != null && subscription.subscriber().port() == packet.getPort()) {
                    subscription.acknowledged(id);
                }
            } catch (IOException | JacksonException ignorable) {
                LOG.debug("udp-ack-unreadable because=\"{}\"", ignorable.getMessage());
            }
        }
    }

    private static byte[] compressIfLarge(byte[] json) throws IOException {
        if (json.length < GZIP_FROM_BYTES) {
            return json;
        }
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(json);
        }
        return compressed.toByteArray();
    }

    @Override
    public void close() {
        Optional.ofNullable(socket).ifPresent(DatagramSocket::close);
    }

    private final class DatagramChannel implements Subscription.Channel {
        /**
         * A datagram that cannot be sent counts as lost; the client's next poll makes up for it.
         */
        @Override
        public Optional<String> push(
                Subscription subscription, ServiceSnapshot snapshot, long lastRefTime) {
            SwitchRecord now = switches.get();
            boolean fits = snapshot.hosts(subscription.selection()).json().length() <= SURELY_FITS;
            long cacheMs =
                    now.whole(
                            fits
                                    ? SwitchField.DEFAULT_PUSH_CACHE_MILLIS
                                    : SwitchField.DEFAULT_CACHE_MILLIS);
            long id = ids.incrementAndGet();
            ObjectNode message =
                    Forms.JSON.createObjectNode().put("type", "dom").put("lastRefTime", id);
            message.put(
                    "data",
                    InstanceListJson.http(snapshot, subscription.selection(), cacheMs, lastRefTime)
                            .toString());
            awaited.put(Long.toString(id), subscription);
            Subscriber to = subscription.subscriber();
            try {
                byte[] bytes = compressIfLarge(message.toString().getBytes(UTF_8));
                if (bytes.length <= MAX_DATAGRAM_BYTES) {
                    requireNonNull(socket)
                            .send(
                                    new DatagramPacket(
                                            bytes,
                                            bytes.length,
                                            new InetSocketAddress(to.ip(), to.port())));
                }
            } catch (IOException e) {
                LOG.debug(
                        "udp-push-failed to={}:{} because=\"{}\"",
                        to.ip(),
                        to.port(),
                        e.getMessage());
            }
            return Optional.of(Long.toString(id));
        }

        @Override
        public void forget(String id) {
            awaited.remove(id);
        }

        @Override
        public int maxRepeats() {
            return 1;
        }
    }
}
