package dev.catamaran.server.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.time.Clockwork;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NoticeForwarderTest {

    private final ScheduledExecutorService thread = Clockwork.MACHINE.thread("notices");
    private final UpstreamClient http = new UpstreamClient(Map.of("who", "me"));
    private final List<String> overGrpc = new CopyOnWriteArrayList<>();
    private volatile boolean grpcAnswers;
    private volatile List<Upstream> servers = List.of();
    private final NoticeForwarder forwarder =
            new NoticeForwarder(
                    () -> new Routing(servers, true, false),
                    http,
                    (address, type, json, timeout) -> {
                        if (!grpcAnswers) {
                            return CompletableFuture.failedFuture(new IOException("closed"));
                        }
                        overGrpc.add(json);
                        return CompletableFuture.completedFuture(
                                Payload.of(
                                        "ConfigChangeClusterSyncResponse", "{\"resultCode\":200}"));
                    },
                    thread);

    @AfterEach
    void close() {
        thread.shutdownNow();
        http.close();
    }

    private static Upstream at(ScriptedUpstream server, boolean member, boolean hasGrpc) {
        return new Upstream(
                URI.create("http://" + server.address() + "/nacos"),
                member,
                hasGrpc,
                Upstream.State.STARTING);
    }

    @Test
    void aMemberThatAppearsLaterHearsOfEarlierWritesInItsOwnForm() throws IOException {
        try (ScriptedUpstream nacos1 = new ScriptedUpstream()) {
            nacos1.on("/v1/cs/communication/dataChange", "true");
            forwarder.start();
            forwarder.toCompanions(new ChangeNotice("not-for-members", "G", "", "", false, "", 6));
            forwarder.toMembers(new ChangeNotice("a&b", "G", "dev", "", true, "", 7));

            servers = List.of(at(nacos1, true, false));

            await().until(() -> !nacos1.requests("dataChange").isEmpty());
            ScriptedUpstream.Request notice = nacos1.requests("dataChange").get(0);
            assertThat(notice.target()).endsWith("?dataId=a%26b&group=G&tenant=dev");
            assertThat(Stream.of("lastModified", "isBeta", "who").map(notice.headers()::getFirst))
                    .containsExactly("7", "true", "me");
        }
    }

    @Test
    void aCompanionThatWasAwayGetsEveryNoticeOnce() throws IOException {
        try (ScriptedUpstream companion = new ScriptedUpstream()) {
            servers = List.of(at(companion, false, true));
            forwarder.start();
            forwarder.toCompanions(new ChangeNotice("a", "G", "", "", false, "", 1));
            forwarder.toCompanions(new ChangeNotice("b", "G", "", "", true, "", 2));
            await().until(() -> companion.requests("dataChange").size() >= 2);

            grpcAnswers = true;

            await().until(() -> overGrpc.size() == 2);
            assertThat(
                            overGrpc.stream()
                                    .map(
                                            json ->
                                                    ChangeNotice.of(
                                                            Replies.read(json.getBytes(UTF_8)))))
                    .containsExactly(
                            new ChangeNotice("a", "G", "", "", false, "", 1),
                            new ChangeNotice("b", "G", "", "", true, "", 2));
        }
    }
}
