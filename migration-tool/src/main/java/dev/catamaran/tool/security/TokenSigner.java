package dev.catamaran.tool.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Signs tokens with one key, byte for byte as Nacos 2.3 to 3.2 does. Pure. */
public final class TokenSigner {
    private static final List<Integer> HASH_BITS = List.of(256, 384, 512);

    private final byte[] key;

    public TokenSigner(byte[] key) {
        this.key = key.clone();
    }

    /** The keys that a secret may stand for: most releases read it as Base64, and some as text. */
    public static List<TokenSigner> candidates(String secret) {
        List<byte[]> keys = new ArrayList<>();
        if (trimmed(secret).matches("[A-Za-z0-9+/]*")) {
            keys.add(decode(secret));
        }
        keys.add(secret.getBytes(UTF_8));
        return keys.stream().filter(key -> key.length > 0).map(TokenSigner::new).toList();
    }

    /** Whether two secrets are spellings of one key. */
    public static boolean isSameKey(String one, String other) {
        return candidates(one).stream()
                .anyMatch(
                        first ->
                                candidates(other).stream()
                                        .anyMatch(second -> Arrays.equals(first.key, second.key)));
    }

    /** Decodes Base64 as Nacos does, which drops a lone last character. */
    public static byte[] decode(String secret) {
        String text = trimmed(secret);
        return Base64.getDecoder()
                .decode(text.substring(0, text.length() - (text.length() % 4 == 1 ? 1 : 0)));
    }

    /** Every release ignores foreign characters at the ends of Base64. */
    public static String trimmed(String secret) {
        return secret.replaceAll("^[^A-Za-z0-9+/]+|[^A-Za-z0-9+/]+$", "");
    }

    /** The user and the expiry of a token; missing if it is that of another plugin. */
    public static JsonNode claims(String token) {
        String[] parts = token.split("\\.", -1);
        try {
            return parts.length == 3
                    ? JsonMapper.shared().readTree(Base64.getUrlDecoder().decode(parts[1]))
                    : MissingNode.getInstance();
        } catch (IllegalArgumentException | JacksonException ofAnotherPlugin) {
            return MissingNode.getInstance();
        }
    }

    /** Nacos chooses the longest hash that the key is long enough for. */
    public String sign(String user, long expirySecond) {
        int bits = key.length < 48 ? 256 : key.length < 64 ? 384 : 512;
        String claims =
                JsonMapper.shared()
                        .createObjectNode()
                        .put("sub", user)
                        .put("exp", expirySecond)
                        .toString();
        String content =
                encode(("{\"alg\":\"HS" + bits + "\"}").getBytes(UTF_8))
                        + "."
                        + encode(claims.getBytes(UTF_8));
        return content + "." + signature(bits, content);
    }

    /**
     * The header Authorization for ten minutes, which also cover a difference between the clocks.
     */
    public String bearer(String user) {
        return "Bearer " + sign(user, Instant.now().getEpochSecond() + 600);
    }

    public boolean hasSigned(String token) {
        String content = token.substring(0, Math.max(0, token.lastIndexOf('.')));
        return HASH_BITS.stream()
                .anyMatch(bits -> token.equals(content + "." + signature(bits, content)));
    }

    private String signature(int bits, String content) {
        String algorithm = "HmacSHA" + bits;
        try {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key, algorithm));
            return encode(mac.doFinal(content.getBytes(UTF_8)));
        } catch (GeneralSecurityException impossible) {
            throw new AssertionError("every JVM has " + algorithm, impossible);
        }
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
