package dev.catamaran.server.client;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.InstanceListJson;
import dev.catamaran.server.naming.ServiceSnapshot;
import dev.catamaran.server.naming.ServiceSnapshot.Selection;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** The gRPC connection of one client: its stream, its subscriptions, and how long it was idle. */
public final class ClientConnection {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    static final int MAX_SUBSCRIPTIONS = 10_000;

    private final String id;
    private final Subscriber client;
    private final StreamObserver<Payload> out;
    private final PushService push;
    private final Map<Topic, Subscription> subscriptions = new ConcurrentHashMap<>();
    private final Map<String, Subscription> awaited = new ConcurrentHashMap<>();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicInteger idleSeconds = new AtomicInteger();
    private final AtomicInteger resetSeconds = new AtomicInteger();
    private final Subscription.Channel channel = new StreamChannel();
    private volatile boolean closed;
    private volatile boolean reset;

    private record Topic(ServiceKey service, String clusters) {}

    ClientConnection(String id, Subscriber client, StreamObserver<Payload> out, PushService push) {
        this.id = id;
        this.client = client;
        this.out = out;
        this.push = push;
    }

    public String id() {
        return id;
    }

    public Subscriber client() {
        return client;
    }

    public List<Subscription> subscriptions() {
        return List.copyOf(subscriptions.values());
    }

    /**
     * Subscribes to the service of a snapshot, with which the caller answers.
     *
     * @return the time to put in the answer
     * @throws BadRequest if the connection or the member has too many subscriptions
     */
    public long subscribe(ServiceSnapshot snapshot, Selection selection) {
        Topic topic = new Topic(snapshot.key(), selection.clusters());
        if (subscriptions.size() >= MAX_SUBSCRIPTIONS && !subscriptions.containsKey(topic)) {
            throw BadRequest.overLimit(
                    "one connection may subscribe to " + MAX_SUBSCRIPTIONS + " services, no more");
        }
        Subscription subscription =
                subscriptions.computeIfAbsent(
                        topic,
                        added -> {
                            Subscription made =
                                    new Subscription(snapshot.key(), selection, client, channel);
                            if (!push.add(made)) {
                                throw BadRequest.overLimit(
                                        "subscriptions fill this member's limit; give it a larger"
                                                + " heap");
                            }
                            return made;
                        });
        if (closed) {
            push.remove(subscription);
        }
        return push.answered(subscription, snapshot);
    }

    public void unsubscribe(ServiceKey service, String clusters) {
        Optional.ofNullable(subscriptions.remove(new Topic(service, clusters)))
                .ifPresent(push::remove);
    }

    /** Takes the client's response to a request on the stream. */
    public void acknowledged(String requestId) {
        Optional.ofNullable(awaited.get(requestId))
                .ifPresent(subscription -> subscription.acknowledged(requestId));
    }

    /** Sends a request whose response nobody waits for. */
    public void send(String type, ObjectNode request) {
        send(type, request, Long.toString(requests.incrementAndGet()));
    }

    private synchronized void send(String type, ObjectNode request, String requestId) {
        try {
            if (!closed) {
                out.onNext(Replies.say(type, request.put("requestId", requestId)));
            }
        } catch (RuntimeException gone) {
            // the stream reports its end separately
            LOG.debug("client-gone connection={}", id, gone);
        }
    }

    /** Asks the client to connect again. No address is named: it would bypass a load balancer. */
    public void reset() {
        reset = true;
        send("ConnectResetRequest", Forms.JSON.createObjectNode().put("module", "internal"));
    }

    /** Asks the client to connect to the server with this HTTP address. */
    public void reset(String ip, String port) {
        reset = true;
        send(
                "ConnectResetRequest",
                Forms.JSON
                        .createObjectNode()
                        .put("module", "internal")
                        .put("serverIp", ip)
                        .put("serverPort", port));
    }

    boolean wasReset() {
        return reset;
    }

    void active() {
        idleSeconds.set(0);
    }

    /** Counts seconds by calls, so that a stall of this process is not taken for idleness. */
    int idleOneMoreSecond() {
        return idleSeconds.incrementAndGet();
    }

    /** Counts the seconds since a reset in the same way; 0 without one. */
    int resetOneMoreSecond() {
        return reset ? resetSeconds.incrementAndGet() : 0;
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        subscriptions.values().forEach(push::remove);
    }

    /** Ends the stream from this side. */
    synchronized void hangUp() {
        Replies.breakStream(out, "connect again");
    }

    private final class StreamChannel implements Subscription.Channel {
        @Override
        public Optional<String> push(
                Subscription subscription, ServiceSnapshot snapshot, long lastRefTime) {
            // a client that does not read must not fill this member's memory
            if (out instanceof ServerCallStreamObserver<Payload> stream && !stream.isReady()) {
                return Optional.empty();
            }
            ServiceKey key = snapshot.key();
            ObjectNode request = Forms.JSON.createObjectNode();
            request.put("module", "naming");
            request.put("namespace", key.namespace());
            request.put("groupName", key.group());
            request.put("serviceName", key.name());
            request.set(
                    "serviceInfo",
                    InstanceListJson.serviceInfo(snapshot, subscription.selection(), lastRefTime));
            String requestId = Long.toString(requests.incrementAndGet());
            awaited.put(requestId, subscription);
            send("NotifySubscriberRequest", request, requestId);
            return Optional.of(requestId);
        }

        @Override
        public void forget(String requestId) {
            awaited.remove(requestId);
        }

        @Override
        public int maxRepeats() {
            return Integer.MAX_VALUE;
        }
    }
}
