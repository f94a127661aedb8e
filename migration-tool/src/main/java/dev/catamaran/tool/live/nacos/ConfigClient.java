package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.LastModified;
import dev.catamaran.tool.model.config.Release;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The configs of a Nacos server from 1.1 to 3.x. Reads come from the server's database, not from
 * its cache. May be used by several threads.
 */
public final class ConfigClient {

    static final String V1 = "/v1/cs/configs";
    private static final String V3 = "/v3/admin/cs/config";

    /** The {@code code} of a 3.x answer about a config or beta that does not exist. */
    static final int V3_NOT_FOUND = 20004;

    private static final int MAX_LISTINGS = 3;

    /** The server refuses a namespace id, group or data id. */
    public static final class IllegalKeyException extends IOException {
        IllegalKeyException(String answer) {
            super(answer);
        }
    }

    private final LiveServer server;
    private final ServerKind kind;
    private final boolean isV3;
    private final String author;

    /** The caller keeps the server and closes it. */
    public ConfigClient(LiveServer server, ServerKind kind) {
        this(server, kind, "");
    }

    private ConfigClient(LiveServer server, ServerKind kind, String author) {
        this.author = author;
        this.server = server;
        this.kind = kind;
        this.isV3 = kind.isV3();
    }

    /** The same client, whose writes name this author. Older servers store the login instead. */
    public ConfigClient writingAs(String name) {
        return new ConfigClient(server, kind, name);
    }

    /** Who wrote the config last; empty if it is absent or nobody is named. */
    public String lastAuthor(ConfigKey key) throws IOException {
        return lastModified(key).author();
    }

    /** Who wrote the config last, and when. */
    public LastModified lastModified(ConfigKey key) throws IOException {
        JsonNode json = server.call(detail(key)).anyJson();
        JsonNode config = isV3 ? json.path("data") : json;
        // despite its name, an update sets createUser too
        return new LastModified(text(config, "createUser"), config.path("modifyTime").asLong(0));
    }

    public ServerKind kind() {
        return kind;
    }

    public LiveServer server() {
        return server;
    }

    public boolean isV3() {
        return isV3;
    }

    /** The server's namespaces. */
    public Namespaces namespaces() {
        return new Namespaces(server, kind);
    }

    /**
     * The MD5 of each config of a namespace; empty names the default namespace.
     *
     * @throws IOException if configs come and go so fast that no listing agrees with its count
     */
    public Map<ConfigKey, String> list(String namespace) throws IOException {
        for (int attempt = 0; attempt < MAX_LISTINGS; attempt++) {
            Map<ConfigKey, String> found = new HashMap<>();
            ConfigPages pages = new ConfigPages(this, "accurate", namespaceId(namespace));
            while (pages.hasNext()) {
                pages.next().forEach(row -> found.put(row.key(), row.md5()));
            }
            if (pages.isSteady() && found.size() == pages.total()) {
                return found;
            }
        }
        throw new IOException(
                "the configs of %s changed during each of %d listings. Try again"
                        .formatted(server.address(), MAX_LISTINGS));
    }

    /** The first hundred configs of one group. */
    public List<ConfigKey> listGroup(String namespace, String group) throws IOException {
        ServerCall call = search("accurate", namespaceId(namespace), group, "").page(1, 100);
        return server.call(call)
                .json()
                .findPath("pageItems")
                .valueStream()
                .map(row -> new ConfigKey(namespace, group, text(row, "dataId")))
                .toList();
    }

    /** The ids of the namespaces that hold configs, whether or not they are declared. */
    public Set<String> namespacesInUse() throws IOException {
        Set<String> ids = new HashSet<>();
        ConfigPages pages = pagesOfAllNamespaces();
        while (pages.hasNext()) {
            pages.next().forEach(row -> ids.add(row.key().namespace()));
        }
        return ids;
    }

    /** Pages through all namespaces, also those that were deleted and still hold configs. */
    public ConfigPages pagesOfAllNamespaces() {
        return new ConfigPages(this, "blur", "*");
    }

    /** The config with all its fields; encrypted content comes decrypted. */
    public Optional<Config> read(ConfigKey key) throws IOException {
        ServerReply reply = server.call(detail(key));
        if (isV3 ? isNotFound(reply) : reply.isOk() && reply.text().isBlank()) {
            return Optional.empty();
        }
        requireRoute(reply);
        requireLegalKey(reply);
        JsonNode json = isV3 ? reply.data() : reply.json();
        if (!json.path("content").isString()) {
            throw new IOException("the answer for config " + key + " has no content");
        }
        Config.Details details =
                new Config.Details(text(json, "use"), text(json, "effect"), text(json, "schema"));
        return Optional.of(
                new Config(
                        key,
                        text(json, "content"),
                        text(json, "type"),
                        text(json, "desc"),
                        text(json, "configTags"),
                        text(json, "appName"),
                        isV3 ? null : details));
    }

    /**
     * Whether the server decrypts any of its first encrypted configs. It shows the MD5 of the
     * stored text beside the content, so the two differ only if a plugin has decrypted that.
     */
    public boolean decryptsConfigs() throws IOException {
        JsonNode page = server.probe(search("blur", "*", "", "cipher-*").page(1, 20)).jsonIfOk();
        for (JsonNode row : page.findPath("pageItems")) {
            ConfigKey key =
                    new ConfigKey(
                            text(row, isV3 ? "namespaceId" : "tenant"),
                            text(row, isV3 ? "groupName" : "group"),
                            text(row, "dataId"));
            JsonNode json = server.probe(detail(key)).jsonIfOk();
            JsonNode config = isV3 ? json.path("data") : json;
            if (!text(config, "encryptedDataKey").isEmpty()
                    && !text(config, "md5").equals(Release.md5Of(text(config, "content")))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the server stores a config under this key in encrypted form. It publishes one there,
     * and deletes it again.
     */
    public boolean encrypts(ConfigKey unused) throws IOException {
        Config probe = Config.of(unused, "catamaran probe");
        publish(probe);
        try {
            JsonNode json = server.call(detail(unused)).json();
            JsonNode config = isV3 ? json.path("data") : json;
            // the MD5 is that of the stored text
            return text(config, "content").equals(probe.content())
                    && !List.of("", probe.md5()).contains(text(config, "md5"));
        } finally {
            delete(unused);
        }
    }

    /** The content that an application gets, which a server reads from its own files. */
    public Optional<String> readAsClient(ConfigKey key) throws IOException {
        ServedConfig config = new ServedConfig(key.group(), key.dataId(), kind);
        ServerReply reply =
                server.once(
                        config.reading()
                                .inQuery(
                                        isV3 ? "namespaceId" : "tenant",
                                        namespaceId(key.namespace())));
        requireLegalKey(reply);
        return config.content(reply);
    }

    private ServerCall detail(ConfigKey key) {
        return isV3 ? call("GET", "", key) : call("GET", "", key).with("show", "all");
    }

    /** The config's beta release. */
    public Optional<Beta> readBeta(ConfigKey key) throws IOException {
        ServerReply reply = server.call(betaCall("GET", key));
        if (isV3 && isNotFound(reply)) {
            return Optional.empty();
        }
        requireLegalKey(reply);
        // 1.x and 2.x report a failed query with status 200
        if (!isV3 && reply.json().path("code").asInt(-1) != 200) {
            throw reply.unexpected();
        }
        JsonNode json = isV3 ? reply.data() : reply.json().path("data");
        if (!json.isObject()) {
            return Optional.empty();
        }
        String ips = isV3 ? betaIps(text(json, "grayRule")) : text(json, "betaIps");
        return Optional.of(new Beta(key, text(json, "content"), ips, text(json, "appName")));
    }

    /** The addresses in a beta's {@code gray_rule}. */
    private static String betaIps(String grayRule) {
        return text(JsonMapper.shared().readTree(grayRule), "expr");
    }

    /** Creates or replaces a config or beta, with all its fields. */
    public void publish(Release release) throws IOException {
        requireTrue(server.call(publication(release)));
    }

    /**
     * Publishes unless the server holds a content with another MD5; an absent config is created.
     * Servers before 2.3 ignore the condition: see {@link #hasConditionalPublish}.
     *
     * @return false if the server holds another content, and kept it
     */
    public boolean publishIf(Config config, String expectedMd5) throws IOException {
        ServerReply reply = server.call(publication(config).header("casMd5", expectedMd5));
        if (!reply.isTrue() && reply.says(Condition.CONTENT_CHANGED)) {
            return false;
        }
        requireTrue(reply);
        return true;
    }

    public boolean hasConditionalPublish() {
        return kind.has(Trait.HAS_CONDITIONAL_PUBLISH);
    }

    ServerCall publication(Release release) {
        Form form = form(release);
        ServerCall call = form.postTo(isV3 ? V3 : V1);
        return release instanceof Beta beta ? call.header("betaIps", beta.ips()) : call;
    }

    Form form(Release release) {
        Form form =
                new Form().with("content", release.content()).with("appName", release.appName());
        parameters(release.key()).forEach(form::with);
        if (!author.isEmpty()) {
            form.with(isV3 ? "srcUser" : "src_user", author);
        }
        if (release instanceof Config config) {
            // tags are sent even if empty: an omitted field would keep the old ones
            form.with("type", config.type())
                    .with("desc", config.description())
                    .with(isV3 ? "configTags" : "config_tags", config.tags());
            Config.Details details = config.details();
            if (details != null && !details.equals(Config.Details.NONE)) {
                form.with("use", details.use())
                        .with("effect", details.effect())
                        .with("schema", details.schema());
            }
        }
        return form;
    }

    /** Deletes a config; an absent one is no error. Its beta stays. */
    public void delete(ConfigKey key) throws IOException {
        requireTrue(server.call(call("DELETE", "", key)));
    }

    /** As advice: the request by which a server of 2.x deletes a copy that 3.x has made. */
    public static String deletionOfCopy() {
        return "DELETE " + V1 + "?tenant=public&group=GROUP&dataId=ID";
    }

    /** Ends a beta release. */
    public void stopBeta(ConfigKey key) throws IOException {
        requireTrue(server.call(betaCall("DELETE", key)));
    }

    /**
     * Whether the server's history, which it keeps for 30 days by default, has a delete of the
     * config.
     */
    public boolean wasDeleted(ConfigKey key) throws IOException {
        return history(key).stream().anyMatch(HistoryEntry::deletesConfig);
    }

    /** A change of a config or its beta. Ids grow across all configs. */
    public record HistoryEntry(long id, boolean deletesConfig, long atMs) {}

    /** The newest hundred changes of a config. */
    public List<HistoryEntry> history(ConfigKey key) throws IOException {
        ServerCall call =
                isV3
                        ? ServerCall.of("GET", "/v3/admin/cs/history/list")
                        : ServerCall.of("GET", "/v1/cs/history").with("search", "accurate");
        ServerReply reply = server.call(named(call, key).page(1, 100));
        if (reply.status() == 500 && reply.text().contains("bad SQL grammar")) {
            throw new NoHistoryException(String.valueOf(reply.unexpected().getMessage()));
        }
        // from 2.5 on, betas are in the history too
        return (isV3 ? reply.data() : reply.json())
                .path("pageItems")
                .valueStream()
                .map(
                        entry ->
                                new HistoryEntry(
                                        entry.path("id").asLong(0),
                                        text(entry, "opType").startsWith("D")
                                                && !text(entry, "publishType").equals("gray"),
                                        epochMillis(entry.path("lastModifiedTime"))))
                .toList();
    }

    /** The database plugin sends SQL for the history that its database does not understand. */
    public static final class NoHistoryException extends IOException {
        public NoHistoryException(String message) {
            super(message);
        }
    }

    /** Reads an ISO time or a number; 0 for any other format. */
    private static long epochMillis(JsonNode time) {
        try {
            return OffsetDateTime.parse(time.asString("")).toInstant().toEpochMilli();
        } catch (DateTimeParseException e) {
            return time.asLong(0);
        }
    }

    /** A search in a namespace, which may hold {@code *} if {@code search} is {@code blur}. */
    ServerCall search(String search, String namespaceId) {
        return search(search, namespaceId, "", "");
    }

    private ServerCall search(String search, String namespaceId, String group, String dataId) {
        return ServerCall.of("GET", isV3 ? V3 + "/list" : V1)
                .with("search", search)
                .with(isV3 ? "namespaceId" : "tenant", namespaceId)
                .with(isV3 ? "groupName" : "group", group)
                .with("dataId", dataId);
    }

    private ServerCall betaCall(String method, ConfigKey key) {
        return isV3 ? call(method, "/beta", key) : call(method, "", key).with("beta", "true");
    }

    private ServerCall call(String method, String below, ConfigKey key) {
        return named(ServerCall.of(method, (isV3 ? V3 : V1) + below), key);
    }

    private ServerCall named(ServerCall call, ConfigKey key) {
        parameters(key).forEach(call::with);
        return call;
    }

    private Map<String, String> parameters(ConfigKey key) {
        String namespace = namespaceId(key.namespace());
        return isV3
                ? Map.of("namespaceId", namespace, "groupName", key.group(), "dataId", key.dataId())
                : Map.of("tenant", namespace, "group", key.group(), "dataId", key.dataId());
    }

    public String namespaceId(String namespace) {
        return isV3 && namespace.isEmpty() ? ConfigKey.PUBLIC : namespace;
    }

    private static boolean isNotFound(ServerReply reply) {
        return !reply.isOk() && reply.code() == V3_NOT_FOUND;
    }

    private static void requireLegalKey(ServerReply reply) throws IllegalKeyException {
        if (reply.status() == 400 || (!reply.isOk() && reply.text().contains("invalid "))) {
            throw new IllegalKeyException(reply.shown());
        }
    }

    void requireRoute(ServerReply reply) throws RefusedException {
        if (reply.isNoRoute()) {
            throw new RefusedException(
                    ("%s serves no configs (%s answered %d). Name a server that does not run with"
                                    + " nacos.functionMode=naming, or leave configs out")
                            .formatted(server.address(), reply.call(), reply.status()));
        }
    }

    private void requireTrue(ServerReply reply) throws IOException {
        if (!reply.isTrue()) {
            requireRoute(reply);
            throw reply.unexpected();
        }
    }

    static String text(JsonNode json, String field) {
        JsonNode value = json.path(field);
        return value.isString() ? value.stringValue() : "";
    }
}
