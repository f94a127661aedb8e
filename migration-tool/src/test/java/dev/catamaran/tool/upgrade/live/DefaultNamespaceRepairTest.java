package dev.catamaran.tool.upgrade.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.model.config.Release;
import dev.catamaran.tool.upgrade.plan.Content;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** The repair of one config's two rows, through a stub of Nacos's API. */
class DefaultNamespaceRepairTest {
    private final Map<String, Map<String, Object>> rows = new HashMap<>();
    private final Map<String, Map<String, Object>> history = new HashMap<>();
    private long clock;
    private boolean dropsWrites;

    /**
     * Writes are {@code row=content}; a copy is a public row by Nacos itself, and "-" is absent.
     */
    @ParameterizedTest
    @CsvSource({
        "3.0.3, legacy=earlier public=imported, , imported",
        "3.0.3, copy=stale legacy=later, , later",
        "3.3.2, legacy=earlier public=imported, , earlier",
        "2.2.3, legacy=earlier public=imported, , imported",
        "2.5.2, legacy=earlier public=imported, , imported",
        "2.2.3, public=imported, , imported",
        "2.2.3, legacy=- public=imported, , imported",
        "2.5.2, legacy=- public=imported, , imported",
        "2.2.3, public=imported legacy=later, , later",
        "2.5.2, public=imported legacy=later, , later",
        "2.2.3, public=imported legacy=-, , -",
        "2.5.2, public=imported legacy=-, , -",
        "2.5.2, legacy=earlier copy=stale, , earlier",
        "2.2.3, public=earlier, public, -",
        "2.2.3, legacy=earlier public=-, other, -",
        "2.2.3, legacy=earlier public=-, '', earlier",
        "2.2.3, legacy=earlier public=-, , earlier",
        "2.2.3, public=- legacy=later, other, later"
    })
    void theLegacyRowGetsTheLaterWrite(
            String release, String writes, String lastSeenIn, String expected) throws IOException {
        for (String write : writes.split(" ", -1)) {
            String[] parts = write.split("=", 2);
            write(parts[0].equals("legacy") ? "" : "public", parts[1], parts[0].equals("copy"));
        }
        Optional<Content> lastSeen =
                Optional.ofNullable(lastSeenIn)
                        .map(
                                tenant ->
                                        ContentKey.of(
                                                ContentKey.Type.CONFIG,
                                                List.of(tenant, "G", "shop.txt")))
                        .map(
                                key ->
                                        new Content(
                                                Map.of(key, Release.md5Of("earlier")),
                                                Set.of(),
                                                0));
        assertThat(repair(release, lastSeen)).isEmpty();
        assertThat(rows.getOrDefault("", Map.of("content", "-")))
                .containsEntry("content", expected);
    }

    @Test
    void aPublishThatHasNoEffectIsNamed() throws IOException {
        write("public", "imported", false);
        dropsWrites = true;
        assertThat(repair("2.2.3", Optional.empty()))
                .singleElement()
                .asString()
                .contains("shop.txt was not copied back for the earlier release");
    }

    private void write(String tenant, String content, boolean copy) {
        clock++;
        rows.put(
                tenant,
                Map.of(
                        "tenant",
                        tenant,
                        "namespaceId",
                        tenant,
                        "group",
                        "G",
                        "groupName",
                        "G",
                        "dataId",
                        "shop.txt",
                        "content",
                        content,
                        "md5",
                        Release.md5Of(content),
                        "modifyTime",
                        clock,
                        "createUser",
                        copy ? "nacos_namespace_migrate" : "anna"));
        if (content.equals("-")) {
            rows.remove(tenant);
        }
        if (!copy) {
            history.put(
                    tenant,
                    Map.of(
                            "id",
                            clock,
                            "opType",
                            content.equals("-") ? "D" : "U",
                            "lastModifiedTime",
                            Instant.ofEpochMilli(clock).toString()));
        }
    }

    private List<String> repair(String release, Optional<Content> lastSeen) throws IOException {
        boolean v3 = release.startsWith("3.");
        HttpServer http =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext(
                "/",
                call -> {
                    String json =
                            answer(call, release)
                                    .map(data -> v3 ? Map.of("code", 0, "data", data) : data)
                                    .map(JsonMapper.shared()::writeValueAsString)
                                    .orElse("");
                    call.sendResponseHeaders(200, 0);
                    call.getResponseBody().write(json.getBytes(UTF_8));
                    call.close();
                });
        http.start();
        String url = "http://127.0.0.1:" + http.getAddress().getPort() + "/nacos";
        try (LiveServer server =
                new LiveServer(ServerAddress.parse(url).orElseThrow(), Credentials.NONE)) {
            return new DefaultNamespaceRepair(
                            new ConfigClient(
                                    server, v3 ? ServerKind.ANY_WITH_V3 : ServerKind.ANY_WITH_V1),
                            lastSeen)
                    .run();
        } finally {
            http.stop(0);
        }
    }

    private Optional<Object> answer(HttpExchange call, String release) throws IOException {
        if (call.getRequestURI().getPath().endsWith("/core/state")) {
            return Optional.of(Map.of("version", release));
        }
        Map<String, String> form = new HashMap<>();
        String sent =
                call.getRequestURI().getRawQuery()
                        + "&"
                        + new String(call.getRequestBody().readAllBytes(), UTF_8);
        Stream.of(sent.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> form.put(pair[0], URLDecoder.decode(pair[1], UTF_8)));
        String tenant = form.getOrDefault("namespaceId", form.getOrDefault("tenant", ""));
        if (!call.getRequestMethod().equals("GET")) {
            if (!dropsWrites) {
                write(tenant, form.getOrDefault("content", "-"), false);
            }
            if (release.startsWith("3.")) {
                write("", form.getOrDefault("content", "-"), true);
            }
            return Optional.of(true);
        }
        if (call.getRequestURI().getPath().contains("history")) {
            return Optional.of(
                    Map.of(
                            "pageItems",
                            Stream.ofNullable(history.get(release.equals("2.5.2") ? "" : tenant))
                                    .toList()));
        }
        return Optional.ofNullable(
                tenant.equals("*")
                        ? Map.of("totalCount", rows.size(), "pageItems", rows.values())
                        : rows.get(tenant));
    }
}
