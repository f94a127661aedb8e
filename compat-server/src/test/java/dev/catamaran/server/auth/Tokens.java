package dev.catamaran.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs tokens by hand as Nacos does, independently of the library that verifies them. */
public final class Tokens {

    public static final byte[] KEY = "0123456789abcdef".repeat(4).getBytes(UTF_8);
    public static final String SECRET = Base64.getEncoder().encodeToString(KEY);

    private Tokens() {}

    public static String of(String user) {
        return sign("HS256", KEY, user, Instant.now().plusSeconds(3_600));
    }

    public static String sign(String algorithm, byte[] key, String user, Instant expiry) {
        String content =
                encode(("{\"alg\":\"" + algorithm + "\"}").getBytes(UTF_8))
                        + "."
                        + encode(
                                ("{\"sub\":\""
                                                + user
                                                + "\",\"exp\":"
                                                + expiry.getEpochSecond()
                                                + "}")
                                        .getBytes(UTF_8));
        try {
            Mac mac = Mac.getInstance("HmacSHA" + algorithm.substring(2));
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return content + "." + encode(mac.doFinal(content.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
