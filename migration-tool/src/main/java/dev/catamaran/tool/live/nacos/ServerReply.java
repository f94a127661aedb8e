package dev.catamaran.tool.live.nacos;

import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.live.RefusedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * What a server answered.
 *
 * @param call what it was asked
 * @param status HTTP status
 * @param text body
 * @param headers response headers by their names in lower case
 */
public record ServerReply(ServerCall call, int status, String text, Map<String, String> headers) {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int MAX_SHOWN = 200;

    public ServerReply {
        requireNonNull(call, "call is null");
        requireNonNull(text, "text is null");
        headers = Map.copyOf(headers);
    }

    /** An answer with the status and headers of this response. */
    static ServerReply of(ServerCall call, ClassicHttpResponse response, String text) {
        Map<String, String> headers = new HashMap<>();
        for (Header header : response.getHeaders()) {
            headers.putIfAbsent(header.getName().toLowerCase(Locale.ROOT), header.getValue());
        }
        return new ServerReply(call, response.getCode(), text, headers);
    }

    public boolean says(Condition condition) {
        return condition.isSaidBy(this);
    }

    /** The {@code code} in a JSON body; -1 without one. */
    int code() {
        return anyJson().path("code").asInt(-1);
    }

    /** Whether a naming write was done. Servers pass some failures on with status 200. */
    boolean isDone() {
        return isOk() && (text.strip().equals("ok") || code() == 0);
    }

    /** Whether a write of a config or a namespace was done. */
    boolean isTrue() {
        return isOk() && (text.strip().equals("true") || anyJson().path("data").asBoolean(false));
    }

    /** Fails unless a write of a config or a namespace was done. */
    public void requireTrue() throws IOException {
        if (!isTrue()) {
            throw unexpected();
        }
    }

    /** This answer, if its status is 200. */
    public ServerReply requireOk() throws IOException {
        if (!isOk()) {
            throw unexpected();
        }
        return this;
    }

    /** This answer, unless the server or a proxy says that it serves nothing now. */
    public ServerReply requireServing() throws IOException {
        if (status == 429 || status >= 502) {
            throw unexpected();
        }
        return this;
    }

    public boolean isOk() {
        return status == 200;
    }

    /** Whether the server has no such route: 404, 410 (retired in 3.x) or 501. */
    public boolean isNoRoute() {
        return status == 404 || status == 410 || status == 501;
    }

    /** Whether the parameter checks of Nacos 2.3 and later refused the request. */
    boolean isIllegalParameter() {
        return status == 400 && text.contains("' is illegal");
    }

    /** Whether the server wants a login, or a user with more rights. */
    public boolean isForbidden() {
        return status == 401 || status == 403;
    }

    /** The value of a response header, in whichever case its name is written. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
    }

    /**
     * The body of a good answer.
     *
     * @throws IOException if it is no good answer or no JSON
     */
    public JsonNode json() throws IOException {
        try {
            return JSON.readTree(requireOk().text);
        } catch (JacksonException e) {
            throw new IOException(call + " answered no JSON: " + shown(), e);
        }
    }

    /** The body, or a missing node if it is no JSON. */
    public JsonNode anyJson() {
        try {
            return JSON.readTree(text);
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }

    /** The body of a good answer, or a missing node. */
    public JsonNode jsonIfOk() {
        return isOk() ? anyJson() : MissingNode.getInstance();
    }

    /** The {@code data} of a v2 or v3 answer. */
    public JsonNode data() throws IOException {
        JsonNode json = json();
        if (json.path("code").asInt(-1) != 0) {
            throw unexpected();
        }
        return json.path("data");
    }

    /** The failure for an answer that the caller cannot use; a refusal if rights are lacking. */
    public IOException unexpected() {
        String answered = call + " answered " + status + ": " + shown();
        if (isForbidden()) {
            return new RefusedException(answered + ". Name a user who has this right, or an admin");
        }
        return new IOException(answered + redirect().map(to -> ". " + to).orElse(""));
    }

    /** Where a redirect leads and what to do. Redirects are not followed: logins would go along. */
    Optional<String> redirect() {
        return header("Location")
                .filter(location -> status / 100 == 3)
                .map(location -> location.replaceFirst("[?#].*", ""))
                .map(to -> "It redirects to " + to + ": name that server, if it is the one meant");
    }

    /** The start of the body in one line. */
    public String shown() {
        String line = text.replaceAll("\\s+", " ").strip();
        return line.length() > MAX_SHOWN ? line.substring(0, MAX_SHOWN) + "…" : line;
    }
}
