package dev.catamaran.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;

/** What a call offers as proof; each is empty if it is absent. */
public record Credentials(String token, String username, String password) {

    private static final String BEARER = "Bearer ";
    private static final String BASIC = "Basic ";

    /**
     * Reads them in Nacos's order.
     *
     * @param values a header or parameter by its name
     */
    public static Credentials of(Function<String, Optional<String>> values) {
        String token =
                values.apply("Authorization")
                        .filter(value -> value.startsWith(BEARER))
                        .map(value -> value.substring(BEARER.length()))
                        .or(() -> values.apply("accessToken"))
                        .orElse("")
                        .strip();
        return token.isEmpty()
                ? new Credentials(
                        "",
                        values.apply("username").orElse(""),
                        values.apply("password").orElse(""))
                : new Credentials(token, "", "");
    }

    /** Reads an {@code Authorization} header; empty unless it is valid Basic authentication. */
    public static Optional<Credentials> ofBasic(String header) {
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return Optional.empty();
        }
        try {
            byte[] decoded = Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            String[] pair = new String(decoded, UTF_8).split(":", 2);
            return pair.length == 2
                    ? Optional.of(new Credentials("", pair[0], pair[1]))
                    : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "Credentials[***]";
    }
}
