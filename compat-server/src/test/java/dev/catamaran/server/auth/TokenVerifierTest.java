package dev.catamaran.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenVerifierTest {

    private static final Instant NOW = Instant.ofEpochSecond(1_700_000_000);
    private static final Instant LATER = NOW.plusSeconds(60);
    private final TokenVerifier verifier = new TokenVerifier(List.of(Tokens.SECRET));

    @ParameterizedTest
    @ValueSource(strings = {"HS256", "HS384", "HS512"})
    void takesTheAlgorithmOfEveryVersion(String algorithm) {
        assertThat(verifier.user(Tokens.sign(algorithm, Tokens.KEY, "ann", LATER), NOW))
                .isEqualTo("ann");
    }

    @Test
    void readsASecretWithALoneLastCharacterAndOneThatIsNoBase64() {
        String lone = "SecretKey" + "0123456789".repeat(6);
        String raw = "no Base64, but long enough to be a key!";
        TokenVerifier both = new TokenVerifier(List.of(lone, raw));

        byte[] loneKey = Base64.getDecoder().decode(lone.substring(0, 68));
        assertThat(both.user(Tokens.sign("HS384", loneKey, "ann", LATER), NOW)).isEqualTo("ann");
        assertThat(both.user(Tokens.sign("HS256", raw.getBytes(UTF_8), "bob", LATER), NOW))
                .isEqualTo("bob");
        assertThat(TokenVerifier.isUsable("c2hvcnQ=")).isFalse();
    }

    @Test
    void saysExpiredOnlyOfATokenThatIsSignedRight() {
        byte[] otherKey = "x".repeat(32).getBytes(UTF_8);

        assertThatThrownBy(() -> verifier.user(Tokens.sign("HS256", Tokens.KEY, "ann", NOW), LATER))
                .hasMessage("token expired!");
        assertThatThrownBy(() -> verifier.user(Tokens.sign("HS256", otherKey, "ann", NOW), LATER))
                .hasMessage("token invalid!");
    }

    @Test
    void refusesMalformedAndUnsignedTokens() {
        String claims = Tokens.encode("{\"sub\":\"ann\",\"exp\":9999999999}".getBytes(UTF_8));
        String unsigned = Tokens.encode("{\"alg\":\"none\"}".getBytes(UTF_8)) + "." + claims + ".";
        String nullHeader = Tokens.encode("null".getBytes(UTF_8)) + "." + claims + ".AAAA";

        for (String token :
                List.of(
                        "",
                        "a",
                        "a.b.c",
                        "..",
                        "AUTH_DISABLED",
                        "张.伟.x",
                        "a".repeat(100_000),
                        unsigned,
                        nullHeader)) {
            assertThatThrownBy(() -> verifier.user(token, NOW))
                    .isInstanceOf(AccessDenied.class)
                    .hasMessage("token invalid!");
        }
    }
}
