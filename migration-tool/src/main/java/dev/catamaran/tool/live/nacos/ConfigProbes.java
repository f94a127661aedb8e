package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Release;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Finds out what a server's config module can do, by requests that store nothing. */
public record ConfigProbes(ConfigClient client) {

    /** A server that says this has read the whole form. */
    private static final Pattern REFUSED_DATA_ID = Pattern.compile("invalid dataId|is illegal");

    /** False for a server that runs naming alone, as a Catamaran member without upstream does. */
    public boolean servesConfigs() throws IOException {
        ServerCall search = client.search("accurate", client.namespaceId("")).page(1, 1);
        ServerReply reply = client.server().once(search);
        return !reply.says(Condition.NO_UPSTREAM) && !reply.requireServing().isNoRoute();
    }

    /** The bytes of a release's form; 0 if it is so small that every server and proxy takes it. */
    public long largeFormBytes(Release release) {
        return release.content().length() < Form.SMALL ? 0 : client.form(release).compact().length;
    }

    /** Whether it reads a publish of this size, sent under a data id that no Nacos accepts. */
    public boolean readsForm(ConfigKey key, String content) throws RefusedException {
        ConfigKey illegal =
                new ConfigKey(key.namespace(), key.group(), "!".repeat(key.dataId().length()));
        return answer(client.publication(Config.of(illegal, content)))
                .filter(reply -> REFUSED_DATA_ID.matcher(reply.text()).find())
                .isPresent();
    }

    /** Whether a search for this text in contents works. Servers before 2.2 have no such search. */
    public boolean searches(String text) throws RefusedException {
        ServerCall call =
                client.isV3()
                        ? client.search("blur", "*").with("configDetail", text)
                        : ServerCall.get("/v2/cs/config/searchDetail")
                                .with("search", "blur")
                                .with("tenant", "*")
                                .with("group", "")
                                .with("dataId", "")
                                .with("config_detail", text);
        return answer(call.page(1, 1)).filter(ServerReply::isOk).isPresent();
    }

    /** Empty if the server drops the connection or stays silent, as it may on a failed probe. */
    private Optional<ServerReply> answer(ServerCall call) throws RefusedException {
        try {
            return Optional.of(client.server().once(call));
        } catch (RefusedException e) {
            throw e;
        } catch (IOException noAnswer) {
            return Optional.empty();
        }
    }

    /** What the server answers if it does not let its embedded Derby be queried. */
    public Optional<String> whyNoDerby() throws IOException {
        ServerReply reply = client.server().probe(derby("SELECT COUNT(*) FROM users"));
        return reply.jsonIfOk().path("data").isArray()
                ? Optional.empty()
                : Optional.of(reply.anyJson().path("message").asString("status " + reply.status()));
    }

    /** The values of these columns in each row that a query of its embedded Derby selects. */
    public List<List<String>> queryDerby(String sql, List<String> columns) throws IOException {
        ServerReply reply = client.server().call(derby(sql));
        JsonNode rows = reply.json().path("data");
        if (!rows.isArray()) {
            throw reply.unexpected();
        }
        List<String> names = columns.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
        return rows.valueStream()
                .map(row -> names.stream().map(name -> row.path(name).asString("")).toList())
                .toList();
    }

    private ServerCall derby(String sql) {
        return ServerCall.get(client.isV3() ? "/v3/admin/cs/ops/derby" : "/v1/cs/ops/derby")
                .with("sql", sql);
    }
}
