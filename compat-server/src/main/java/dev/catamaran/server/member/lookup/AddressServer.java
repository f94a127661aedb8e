package dev.catamaran.server.member.lookup;

import static java.util.Objects.requireNonNull;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.server.member.MemberListText;
import dev.catamaran.server.member.identity.SameMember;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An address server: tells servers and clients of all versions the members of a cluster, at any
 * path that ends with {@code /serverlist} (spec: jraft-groups 6.1). It reads the list anew for each
 * question and never gives out a worse one than the last good one.
 */
public final class AddressServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AddressServer.class);

    private static final String PATH = "/serverlist";

    /** Port of members that the list names without one. */
    private static final int DEFAULT_PORT = 8848;

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int NOT_NOW = 503;

    /** Whoever sends half a question holds one of them for so long. */
    private static final int THREADS = 64;

    private static final int MAX_QUESTION_SECONDS = 5;

    static {
        // read once, when the first server is made; without it half a question holds for ever
        System.setProperty("sun.net.httpserver.maxReqTime", Integer.toString(MAX_QUESTION_SECONDS));
    }

    /** Where the list is written. */
    public interface Text {
        String read() throws IOException;
    }

    private final HttpServer http;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final Text text;
    private final ReentrantLock judging = new ReentrantLock();
    private volatile Told told = new Told(List.of(), Optional.empty());

    /** The last text that was judged; guarded by {@link #judging}. */
    private Optional<String> judged = Optional.empty();

    /** What is answered, and what is wrong with the newest text. */
    private record Told(List<String> good, Optional<String> trouble) {}

    /**
     * Answers from now on.
     *
     * @param address where to listen
     * @param text read for each question
     * @throws IOException if it cannot listen there
     */
    public AddressServer(InetSocketAddress address, Text text) throws IOException {
        this.text = requireNonNull(text, "text is null");
        this.http = HttpServer.create(address, 0);
        http.setExecutor(threads);
        http.createContext("/", this::answer);
        http.start();
        LOG.info("address-server=http://{}/nacos{} members={}", address(), PATH, members());
    }

    /** Where it listens, {@code ip:port}. */
    public String address() {
        InetSocketAddress at = http.getAddress();
        String ip = at.getAddress().getHostAddress();
        return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + at.getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!exchange.getRequestURI().getPath().endsWith(PATH)) {
                say(exchange, NOT_FOUND, "the member list is at /nacos" + PATH + "\n");
                return;
            }
            List<String> members = members();
            if (members.isEmpty()) {
                say(
                        exchange,
                        NOT_NOW,
                        "there is no member list: "
                                + told.trouble().orElse("it is being read")
                                + "\n");
            } else {
                say(exchange, OK, String.join("\n", members) + "\n");
            }
        }
    }

    private static void say(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain;charset=UTF-8");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    /**
     * The last good list. A new text is judged by whoever asks first; all others are told the old
     * one meanwhile, for names are looked up for that, which can take long.
     */
    private List<String> members() {
        if (judging.tryLock()) {
            try {
                judge();
            } finally {
                judging.unlock();
            }
        }
        return told.good();
    }

    private void judge() {
        String now;
        try {
            now = text.read();
        } catch (IOException e) {
            judged = Optional.empty();
            tell(told.good(), Optional.of("it cannot be read: " + e));
            return;
        }
        if (judged.equals(Optional.of(now))) {
            return;
        }
        MemberListText read = MemberListText.ofFile(now, DEFAULT_PORT, "the list");
        Optional<String> trouble =
                read.problems().stream()
                        .findFirst()
                        .or(() -> SameMember.find(read.addresses()))
                        .or(
                                () ->
                                        read.addresses().isEmpty()
                                                ? Optional.of("it names nobody")
                                                : Optional.empty());
        tell(trouble.isEmpty() ? read.addresses() : told.good(), trouble);
        judged = Optional.of(now);
    }

    private void tell(List<String> good, Optional<String> trouble) {
        Told next = new Told(good, trouble);
        if (!next.equals(told)) {
            trouble.ifPresentOrElse(
                    why -> LOG.warn("list-not-taken told={} because=\"{}\"", good, why),
                    () -> LOG.info("list-taken told={}", good));
        }
        told = next;
    }

    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
    }
}
