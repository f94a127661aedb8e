package dev.catamaran.server.auth;

import java.util.Optional;
import java.util.function.Function;

/** What a call offers as proof; each is empty if it is absent. */
public record Credentials(String token, String username, String password) {

    private static final String BEARER = "Bearer ";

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

    @Override
    public String toString() {
        return "Credentials[***]";
    }
}
