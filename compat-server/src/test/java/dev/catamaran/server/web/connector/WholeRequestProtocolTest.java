package dev.catamaran.server.web.connector;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.server.limit.CallerLimits;
import dev.catamaran.server.relay.CallerConnection;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletRegistration;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.coyote.AbstractProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServer;

/** A Tomcat with one thread, so that any wait of that thread shows. */
class WholeRequestProtocolTest {
    private static final String FORM =
            "POST / HTTP/1.1|Host: a|Content-Type: application/x-www-form-urlencoded|";
    private static final String PLAIN = "GET /?a=1 HTTP/1.1|Host: a||";
    private static final Duration NEVER = Duration.ofMinutes(10);
    private static final int LARGE = 8 << 20;

    private final List<Socket> sockets = new ArrayList<>();
    private final BlockingQueue<CallerConnection> parked = new LinkedBlockingQueue<>();
    private final BlockingQueue<AsyncContext> held = new LinkedBlockingQueue<>();
    private final AtomicInteger closedWhileParked = new AtomicInteger();
    private final Semaphore workDone = new Semaphore(0);
    private CallerLimits limits;
    private WebServer server;

    /** Answers with the parameter {@code a}, unless the path asks for something else. */
    private final class Echo extends HttpServlet {
        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response)
                throws IOException {
            CallerConnection connection =
                    (CallerConnection) request.getAttribute(CallerConnection.ATTRIBUTE);
            if (request.getRequestURI().equals("/park")) {
                if (connection.park(closedWhileParked::incrementAndGet)) {
                    parked.add(connection);
                } else {
                    response.setStatus(503);
                }
            } else if (request.getRequestURI().equals("/hold")) {
                held.add(request.startAsync());
            } else if (request.getRequestURI().equals("/work")) {
                workDone.acquireUninterruptibly();
            } else {
                byte[] body =
                        request.getRequestURI().equals("/large")
                                ? new byte[LARGE]
                                : String.valueOf(request.getParameter("a")).getBytes(ISO_8859_1);
                response.setContentLength(body.length);
                response.getOutputStream().write(body);
            }
        }
    }

    private void start(long heap, long files, Duration timeout) {
        limits = new CallerLimits(heap, files, timeout);
        TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(0);
        factory.setAddress(InetAddress.getLoopbackAddress());
        factory.addConnectorCustomizers(
                connector -> {
                    AbstractProtocol<?> http = (AbstractProtocol<?>) connector.getProtocolHandler();
                    http.setMinSpareThreads(1);
                    http.setMaxThreads(1);
                });
        WholeRequestProtocol.install(factory, limits);
        server =
                factory.getWebServer(
                        context -> {
                            ServletRegistration.Dynamic echo = context.addServlet("e", new Echo());
                            echo.setAsyncSupported(true);
                            echo.addMapping("/");
                        });
        server.start();
    }

    private void start() {
        start(300 << 20, 1_000, NEVER);
    }

    @AfterEach
    void everythingIsGivenBack() throws IOException {
        try {
            for (Socket socket : sockets) {
                socket.close();
            }
            until(() -> limits.inFlight().taken() + limits.openCalls().taken() == 0);
        } finally {
            server.stop();
            server.destroy();
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(2)).atMost(Duration.ofSeconds(60)).until(condition);
    }

    /** Tomcat cannot tell which of two connections of one millisecond is the older. */
    private static void awaitNextMillisecond() {
        long now = System.currentTimeMillis();
        until(() -> System.currentTimeMillis() > now);
    }

    private Socket send(String lines) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(64 << 10);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort()));
        socket.setSoTimeout(40_000);
        socket.setTcpNoDelay(true);
        return send(socket, lines);
    }

    private static Socket send(Socket socket, String lines) throws IOException {
        socket.getOutputStream().write(lines.replace("|", "\r\n").getBytes(ISO_8859_1));
        return socket;
    }

    /** The status and the body of the next answer, or {@code closed}. */
    private static String answer(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        StringBuilder head = new StringBuilder();
        try {
            while (head.indexOf("\r\n\r\n") < 0) {
                int next = in.read();
                if (next < 0) {
                    return "closed";
                }
                head.append((char) next);
            }
        } catch (SocketException reset) {
            return "closed";
        }
        Matcher length = Pattern.compile("Content-Length: (\\d+)").matcher(head);
        byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
        return head.substring(9, 13) + new String(body, ISO_8859_1);
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return queue.poll(40, TimeUnit.SECONDS);
    }

    @Test
    void takesAHeadOf512KbAndNoMore() throws IOException {
        start();
        String value = "x".repeat((512 << 10) - "GET /?a= HTTP/1.1\r\nHost: a\r\n\r\n".length());

        Socket socket = send("GET /?a=" + value + " HTTP/1.1|Host: a||" + PLAIN);

        assertThat(answer(socket).equals("200 " + value)).isTrue();
        assertThat(answer(socket)).isEqualTo("200 1");
        assertThat(answer(send("GET /?a=x" + value + " HTTP/1.1|Host: a||"))).startsWith("400 ");
    }

    @Test
    void stalledRequestsTakeNoThreadAndGoOnLater() throws IOException {
        start();
        Socket head = send("GET /?a=");
        Socket body = send(FORM + "Content-Length: 3||a=");
        Socket chunks = send(FORM + "Transfer-Encoding: chunked||2|a=|");
        Socket asking = send(FORM + "Expect: 100-continue|Content-Length: 3||");

        assertThat(answer(send(PLAIN))).isEqualTo("200 1");

        assertThat(answer(send(head, "2 HTTP/1.0||"))).isEqualTo("200 2");
        assertThat(answer(send(body, "3|"))).isEqualTo("200 3");
        assertThat(answer(send(body, PLAIN))).isEqualTo("200 1");
        assertThat(answer(send(chunks, "1|4|0||"))).isEqualTo("200 4");
        assertThat(answer(asking)).isEqualTo("100 ");
        assertThat(answer(send(asking, "a=5"))).isEqualTo("200 5");
    }

    @Test
    void aStalledRequestLosesItsConnection() throws IOException {
        start(300 << 20, 1_000, Duration.ofMillis(50));

        List<Socket> stalled = List.of(send("GET /?a="), send(FORM + "Content-Length: 3||a="));

        for (Socket socket : stalled) {
            assertThat(answer(socket)).isEqualTo("closed");
        }
    }

    @Test
    void answersPipelinedRequestsInOrder() throws IOException {
        start();
        StringBuilder requests = new StringBuilder();
        for (int i = 0; i < 100; i++) {
            requests.append("GET /?a=" + i + " HTTP/1.1|Host: a|Pad: " + "x".repeat(500) + "||");
        }

        Socket socket = send(requests.toString());

        for (int i = 0; i < 100; i++) {
            assertThat(answer(socket)).isEqualTo("200 " + i);
        }
    }

    @Test
    void countsBytesAsTheyArriveAndRefusesTooMany() throws IOException {
        // one address may have 15,000 bytes in flight
        start(100_000, 1_000, NEVER);
        String stalled = FORM + "Content-Length: 10000000||a=" + "x".repeat(9_000);
        send(stalled);
        until(() -> limits.inFlight().taken() > 9_000);

        assertThat(answer(send(stalled))).startsWith("503 not now");
        assertThat(answer(send(PLAIN))).isEqualTo("200 1");
        assertThat(answer(send(FORM + "Content-Length: 40000000||"))).startsWith("413 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.0||", "HTTP/1.1|Host: a||" + PLAIN})
    void aCallerThatDoesNotReadTakesNoThreadAndLosesNothing(String rest) throws IOException {
        start();
        Socket slow = send("GET /large " + rest);
        until(() -> limits.inFlight().taken() > 0);

        assertThat(answer(send(PLAIN))).isEqualTo("200 1");

        assertThat(answer(slow).length()).isEqualTo("200 ".length() + LARGE);
        assertThat(answer(slow)).isEqualTo(rest.endsWith(PLAIN) ? "200 1" : "closed");
    }

    @Test
    void aParkedConnectionGetsOnlyItsAnswerAndIsUsableAfterIt() throws Exception {
        start();
        Socket poll = send("POST /park HTTP/1.1|Host: a|Content-Length: 1||x");
        CallerConnection connection = next(parked);
        assertThat(answer(send(PLAIN))).isEqualTo("200 1");
        assertThat(limits.openCalls().taken()).isZero();

        connection.answer(200, List.of(), "changed".getBytes(ISO_8859_1));

        assertThat(answer(poll)).isEqualTo("200 changed");
        assertThat(answer(send(poll, PLAIN))).isEqualTo("200 1");
        assertThat(closedWhileParked).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.0||", "HTTP/1.1|Host: a||" + PLAIN})
    void aParkedConnectionThatCannotGoOnIsClosedAfterItsAnswer(String rest) throws Exception {
        start();
        Socket poll = send("POST /park " + rest);

        next(parked).answer(200, List.of(), new byte[LARGE]);

        assertThat(answer(poll).length()).isEqualTo("200 ".length() + LARGE);
        assertThat(answer(poll)).isEqualTo("closed");
    }

    @Test
    void idleConnectionsMakeRoomAndParkedOnesStay() throws Exception {
        // 14 sockets for callers, of which polls may take 12
        start(300 << 20, 16, NEVER);
        List<Socket> polls = new ArrayList<>();
        for (int i = 1; i <= 6; i++) {
            polls.add(send("POST /park HTTP/1.1|Host: a||"));
            int count = i;
            until(() -> parked.size() == count);
        }
        assertThat(answer(send("POST /park HTTP/1.1|Host: a||"))).isEqualTo("503 ");
        Socket idle = send("");
        // Tomcat accepts in order, so the answer to a later connection shows that it has this one
        assertThat(answer(send(PLAIN))).isEqualTo("200 1");
        awaitNextMillisecond();
        for (int i = 0; i < 10; i++) {
            send("");
        }

        assertThat(answer(send(PLAIN))).isEqualTo("200 1");
        assertThat(answer(idle)).isEqualTo("closed");
        assertThat(closedWhileParked).hasValue(0);
        polls.get(0).close();
        until(() -> closedWhileParked.get() == 1);
    }

    @Test
    void anIdleConnectionMakesRoomThoughAnOlderOneIsBeingServed() throws Exception {
        // full with two connections
        start(300 << 20, 1, NEVER);
        Socket served = send("GET /work HTTP/1.1|Host: a||");
        until(workDone::hasQueuedThreads);
        awaitNextMillisecond();
        Socket idle = send("");

        Socket latest = send(PLAIN);

        try {
            assertThat(answer(idle)).isEqualTo("closed");
        } finally {
            workDone.release();
        }
        assertThat(answer(served)).isEqualTo("200 ");
        assertThat(answer(latest)).isEqualTo("200 1");
    }

    @Test
    void aConnectionThatFindsNoRoomIsClosed() throws Exception {
        // full with one poll, which counts as two sockets
        start(300 << 20, 1, NEVER);
        Socket poll = send("POST /park HTTP/1.1|Host: a||");
        CallerConnection connection = next(parked);

        assertThat(answer(send(PLAIN))).isEqualTo("closed");

        connection.answer(200, List.of(), new byte[0]);
        assertThat(answer(poll)).isEqualTo("200 ");
        assertThat(answer(send(PLAIN))).isEqualTo("200 1");
    }

    @Test
    void oneWaitingCallTooManyLosesItsConnection() throws Exception {
        // one address may have one call open
        start(1_000_000, 1_000, NEVER);
        Socket first = send("GET /hold HTTP/1.1|Host: a||");
        AsyncContext call = next(held);

        assertThat(answer(send("GET /hold HTTP/1.1|Host: a||"))).isEqualTo("closed");

        assertThat(answer(send(PLAIN))).isEqualTo("200 1");
        call.complete();
        assertThat(answer(first)).isEqualTo("200 ");
    }
}
