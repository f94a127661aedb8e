package dev.catamaran.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the tokens that any version of Nacos signs with a secret: HS256, HS384 and HS512. Pure.
 */
public final class TokenVerifier {

    /** Nacos refuses a shorter key too. */
    private static final int MIN_KEY_BYTES = 32;

    private static final int MAX_TOKEN_CHARS = 4_096;

    private final List<MACVerifier> verifiers = new ArrayList<>();

    public TokenVerifier(List<String> secrets) {
        for (String secret : secrets) {
            key(secret).ifPresent(key -> verifiers.add(verifier(key)));
        }
    }

    /** Whether Nacos can sign with this secret. */
    public static boolean isUsable(String secret) {
        return key(secret).isPresent();
    }

    /**
     * Nacos reads Base64 leniently: it trims other characters at both ends, needs no padding and
     * drops a lone last character. Versions 2.0.4 to 2.1 take any other text as it is.
     */
    public static Optional<byte[]> key(String secret) {
        String text = secret.replaceAll("^[^A-Za-z0-9+/]+|[^A-Za-z0-9+/]+$", "");
        byte[] key =
                text.matches("[A-Za-z0-9+/]*")
                        ? Base64.getDecoder()
                                .decode(
                                        text.substring(
                                                0,
                                                text.length() - (text.length() % 4 == 1 ? 1 : 0)))
                        : secret.getBytes(UTF_8);
        return key.length >= MIN_KEY_BYTES ? Optional.of(key) : Optional.empty();
    }

    private static MACVerifier verifier(byte[] key) {
        try {
            return new MACVerifier(key);
        } catch (JOSEException tooShort) {
            throw new AssertionError("the length was checked", tooShort);
        }
    }

    /**
     * The user of a token.
     *
     * @throws AccessDenied if it is not valid at this time
     */
    public String user(String token, Instant now) {
        JWTClaimsSet claims =
                verifiedClaims(token)
                        .filter(
                                found ->
                                        found.getSubject() != null
                                                && found.getExpirationTime() != null)
                        .orElseThrow(() -> AccessDenied.because("token invalid!"));
        if (claims.getExpirationTime().toInstant().getEpochSecond() < now.getEpochSecond()) {
            throw AccessDenied.because("token expired!");
        }
        return claims.getSubject();
    }

    private Optional<JWTClaimsSet> verifiedClaims(String token) {
        try {
            if (token.length() <= MAX_TOKEN_CHARS) {
                SignedJWT jwt = SignedJWT.parse(token);
                if (verifiers.stream().anyMatch(verifier -> verifies(jwt, verifier))) {
                    return Optional.of(jwt.getJWTClaimsSet());
                }
            }
            return Optional.empty();
        } catch (ParseException | RuntimeException malformed) {
            // the library's message may quote the token, so it is not passed on
            return Optional.empty();
        }
    }

    private static boolean verifies(SignedJWT jwt, MACVerifier verifier) {
        try {
            return jwt.verify(verifier);
        } catch (JOSEException otherAlgorithm) {
            return false;
        }
    }
}
