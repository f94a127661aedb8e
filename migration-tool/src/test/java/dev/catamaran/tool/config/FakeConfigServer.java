package dev.catamaran.tool.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Namespace;
import dev.catamaran.tool.model.config.Release;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The v1 config API of a Nacos server, in memory, for races and faults that a Nacos server shows
 * only by chance. It answers one request at a time.
 */
public final class FakeConfigServer implements AutoCloseable {

    private static final int MAX_FORM_BYTES = 2 << 20;

    /** In the order of their creation, as a database lists them. */
    public final Map<ConfigKey, Config> configs = new LinkedHashMap<>();

    public final Map<ConfigKey, Beta> betas = new HashMap<>();
    public final Map<String, Namespace> namespaces = new HashMap<>();

    /** Runs before a page is cut, with the number of the page's first row. */
    IntConsumer beforePage = offset -> {};

    /** What the database makes of a content. */
    UnaryOperator<String> stored = content -> content;

    /** The algorithms of its encryption plugins. */
    final Set<String> algorithms = new HashSet<>();

    /** After so many writes it refuses all others. */
    public int writesLeft = Integer.MAX_VALUE;

    private final Set<ConfigKey> history = new HashSet<>();
    private final Map<ConfigKey, String> authors = new HashMap<>();
    private final String version;
    private final HttpServer http;
    private int writes;

    private record Answer(int status, Object body) {}

    public FakeConfigServer(String version) throws IOException {
        this.version = version;
        this.http =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", this::serve);
        http.start();
    }

    public String url() {
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    ConfigServer connect() throws IOException {
        return connect(Optional.empty());
    }

    ConfigServer connect(Optional<ConfigDatabase> database) throws IOException {
        return ConfigServer.connect(
                ServerAddress.parse(url()).orElseThrow(), Credentials.NONE, database, 2);
    }

    public synchronized void put(Item item) {
        if (item instanceof Config config) {
            configs.put(config.key(), config);
            history.add(config.key());
            authors.remove(config.key());
        } else if (item instanceof Beta beta) {
            betas.put(beta.key(), beta);
        } else {
            namespaces.put(((Namespace) item).id(), (Namespace) item);
        }
    }

    public synchronized int writes() {
        return writes;
    }

    private synchronized void serve(HttpExchange exchange) throws IOException {
        byte[] form = exchange.getRequestBody().readAllBytes();
        Map<String, String> parameters = new HashMap<>();
        String query = exchange.getRequestURI().getRawQuery();
        // Tomcat drops a form that is too large
        for (String pair :
                (query + "&" + (form.length > MAX_FORM_BYTES ? "" : new String(form, UTF_8)))
                        .split("&", -1)) {
            String[] sides = pair.split("=", 2);
            if (sides.length == 2) {
                parameters.put(sides[0], URLDecoder.decode(sides[1], UTF_8));
            }
        }
        Answer answer = answer(exchange, parameters);
        byte[] body =
                answer.body() instanceof String text
                        ? text.getBytes(UTF_8)
                        : JsonMapper.shared().writeValueAsBytes(answer.body());
        exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private Answer answer(HttpExchange exchange, Map<String, String> given) {
        String route = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        return switch (route.replace(" /nacos/v1", " ")) {
            case "GET /console/server/state" -> ok(Map.of("version", version));
            case "GET /console/namespaces" -> ok(Map.of("data", listNamespaces()));
            case "POST /console/namespaces" ->
                    write(
                            new Namespace(
                                    given.get("customNamespaceId"),
                                    given.get("namespaceName"),
                                    given.get("namespaceDesc")));
            case "PUT /console/namespaces" ->
                    write(
                            new Namespace(
                                    given.get("namespace"),
                                    given.get("namespaceShowName"),
                                    given.get("namespaceDesc")));
            case "GET /cs/history" -> ok(Map.of("pageItems", history(key(given))));
            case "GET /cs/configs" -> given.containsKey("search") ? page(given) : read(given);
            case "POST /cs/configs" -> publish(exchange, given);
            case "DELETE /cs/configs" -> {
                configs.remove(key(given));
                yield ok("true");
            }
            default -> new Answer(404, "");
        };
    }

    private List<Map<String, String>> listNamespaces() {
        return Stream.concat(
                        Stream.of(new Namespace("", "public", "")), namespaces.values().stream())
                .map(
                        one ->
                                Map.of(
                                        "namespace",
                                        one.id(),
                                        "namespaceShowName",
                                        one.name(),
                                        "namespaceDesc",
                                        one.description()))
                .toList();
    }

    private List<Map<String, String>> history(ConfigKey key) {
        if (history.contains(key)) {
            return List.of(
                    Map.of(
                            "opType",
                            configs.containsKey(key) ? "I" : "D",
                            "publishType",
                            "formal"));
        }
        return betas.containsKey(key)
                ? List.of(Map.of("opType", "I", "publishType", "gray"))
                : List.of();
    }

    private Answer page(Map<String, String> given) {
        int size = Integer.parseInt(given.get("pageSize"));
        int offset = (Integer.parseInt(given.get("pageNo")) - 1) * size;
        beforePage.accept(offset);
        return ok(
                Map.of(
                        "totalCount",
                        configs.size(),
                        "pageItems",
                        configs.values().stream()
                                .skip(offset)
                                .limit(size)
                                .map(this::json)
                                .toList()));
    }

    private Answer read(Map<String, String> given) {
        if (given.containsKey("beta")) {
            Beta beta = betas.get(key(given));
            return ok(
                    beta == null
                            ? Map.of("code", 200)
                            : Map.of(
                                    "code",
                                    200,
                                    "data",
                                    Map.of(
                                            "content",
                                            beta.content(),
                                            "betaIps",
                                            beta.ips(),
                                            "appName",
                                            beta.appName())));
        }
        Config config = configs.get(key(given));
        if (config == null) {
            return ok("");
        }
        boolean encrypted =
                algorithms.stream()
                        .anyMatch(name -> config.key().dataId().startsWith("cipher-" + name + "-"));
        Map<String, String> json = new HashMap<>(json(config));
        json.put("md5", encrypted ? Release.md5Of("encrypted " + config.content()) : config.md5());
        return ok(json);
    }

    private Map<String, String> json(Config config) {
        return Map.of(
                "tenant",
                config.key().namespace(),
                "group",
                config.key().group(),
                "dataId",
                config.key().dataId(),
                "content",
                config.content(),
                "type",
                config.type(),
                "desc",
                config.description(),
                "configTags",
                config.tags(),
                "appName",
                config.appName(),
                "createUser",
                authors.getOrDefault(config.key(), ""));
    }

    private Answer publish(HttpExchange exchange, Map<String, String> given) {
        if (!given.containsKey("dataId")) {
            return new Answer(400, "Required request parameter 'dataId' is not present");
        }
        ConfigKey key = key(given);
        if (key.dataId().contains("!")) {
            return new Answer(400, "invalid dataId");
        }
        String content = stored.apply(given.get("content"));
        String ips = exchange.getRequestHeaders().getFirst("betaIps");
        if (ips != null) {
            return write(new Beta(key, content, ips, given.get("appName")));
        }
        String expected = exchange.getRequestHeaders().getFirst("casMd5");
        if (expected != null
                && configs.containsKey(key)
                && !configs.get(key).md5().equals(expected)) {
            return new Answer(500, "Cas publish fail, server md5 may have changed.");
        }
        Answer answer =
                write(
                        new Config(
                                key,
                                content,
                                given.get("type"),
                                given.get("desc"),
                                given.get("config_tags"),
                                given.get("appName"),
                                Config.Details.NONE));
        if (answer.status() == 200) {
            authors.put(key, given.getOrDefault("src_user", ""));
        }
        return answer;
    }

    private Answer write(Item item) {
        if (writesLeft-- <= 0) {
            return new Answer(400, "over quota");
        }
        writes++;
        put(item);
        return ok("true");
    }

    private static ConfigKey key(Map<String, String> given) {
        return new ConfigKey(given.get("tenant"), given.get("group"), given.get("dataId"));
    }

    private static Answer ok(Object body) {
        return new Answer(200, body);
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
