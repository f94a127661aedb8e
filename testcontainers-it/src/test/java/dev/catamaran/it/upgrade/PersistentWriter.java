package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import dev.catamaran.history.instances.Lifetime;
import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Lifetime.Holder;
import dev.catamaran.history.instances.Lifetime.Route;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.server.NacosApi;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Registers and deregisters the persistent instances of one service, through each server in turn.
 * Its writes never overlap, because Nacos 1.x overwrites concurrent changes of one service. Every
 * tenth instance is down, and one goes down and up, so health changes all the time.
 */
final class PersistentWriter {

    static final List<String> SERVICES = List.of("store-0", "store-1", "store-2");

    /** With three services, about two writes a second. */
    private static final Duration WRITE_PAUSE = Duration.ofMillis(1_400);

    /** Health turns after three checks in a row, which are 2 to 5 s apart. */
    private static final Duration FLAP_PAUSE = Duration.ofSeconds(20);

    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private record Registered(String ip, long acknowledged) {}

    private final String service;
    private final List<Server> servers;
    private final Ports ports;
    private final Recorder recorder;
    private final Queue<Registered> registered = new ConcurrentLinkedQueue<>();
    private int addresses;
    private int writes;

    /** Only what a quiet period has checked is deregistered; else that could hide a loss. */
    private volatile long checkedUntil;

    PersistentWriter(String service, List<Server> servers, Ports ports, Recorder recorder) {
        this.service = service;
        this.servers = new ArrayList<>(servers);
        this.ports = ports;
        this.recorder = recorder;
    }

    void run(Background background) {
        await("the first write to " + service)
                .atMost(START_LIMIT)
                .until(
                        () -> {
                            write();
                            return !registered.isEmpty();
                        });
        String flapping = registered.remove().ip();
        background.repeat(WRITE_PAUSE, this::write);
        background.repeat(
                FLAP_PAUSE,
                () -> {
                    if (ports.isOpen(flapping)) {
                        ports.close(flapping);
                    } else {
                        ports.open(flapping);
                    }
                });
    }

    void setCheckedUntil(long time) {
        checkedUntil = time;
    }

    private void write() throws IOException {
        List<Server> running = servers.stream().filter(Server::isServing).toList();
        if (running.isEmpty()) {
            return;
        }
        Server server = running.get(writes++ % running.size());
        boolean atNacos1 = server.role() == Role.NACOS_1;
        Registered oldest = registered.peek();
        // five is coprime to the number of servers, so each of them gets both kinds of write
        if (oldest != null && oldest.acknowledged() <= checkedUntil && writes % 5 < 2) {
            String ip = registered.remove().ip();
            Span call = recorder.timed(() -> send(server, "DELETE", ip));
            ports.close(ip);
            recorder.update(
                    ip + ":" + Ports.PORT,
                    one ->
                            one.ended(Ending.DEREGISTERED, call)
                                    .routed(new Route(one.route().registeredAtNacos1(), atNacos1)));
            return;
        }
        int number = addresses++;
        String ip =
                "127.%d.%d.%d"
                        .formatted(21 + SERVICES.indexOf(service), number / 250, 1 + number % 250);
        if (number % 10 != 9) {
            ports.open(ip);
        }
        Span call = recorder.timed(() -> send(server, "POST", ip));
        recorder.add(
                Lifetime.registered(service, ip + ":" + Ports.PORT, Holder.PERSISTENT, call)
                        .routed(new Route(atNacos1, false)));
        if (call.to() < Recording.NEVER) {
            registered.add(new Registered(ip, call.to()));
        }
    }

    /** Only the body {@code ok} acknowledges: Nacos passes some failures on with status 200. */
    private void send(Server server, String method, String ip) throws IOException {
        Map<String, String> parameters =
                Map.of(
                        "serviceName",
                        "DEFAULT_GROUP@@" + service,
                        "ip",
                        ip,
                        "port",
                        Integer.toString(Ports.PORT),
                        "ephemeral",
                        "false");
        NacosApi.Reply reply = server.api().send(method, "/v1/ns/instance", parameters);
        if (!reply.isOk() || !reply.text().equals("ok")) {
            throw new IOException(reply.toString());
        }
    }
}
