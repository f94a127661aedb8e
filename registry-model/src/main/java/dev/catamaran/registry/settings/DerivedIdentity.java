package dev.catamaran.registry.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The server identity of a cluster that has none, derived from its token secret so that every node
 * arrives at the same one. Whoever knows that secret can sign an administrator's token anyway.
 */
public final class DerivedIdentity {

    /** The name of the header that carries the identity. */
    public static final String KEY = "Catamaran-Identity";

    private static final String LABEL = "catamaran server identity";
    private static final String ALGORITHM = "HmacSHA256";

    private DerivedIdentity() {}

    /**
     * The value of the header.
     *
     * @param tokenKey the decoded key with which the cluster signs its tokens
     */
    public static String value(byte[] tokenKey) {
        return hmac(tokenKey, LABEL);
    }

    /** The HMAC-SHA256 of a text, in hexadecimal. The key must not be empty. */
    public static String hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
        } catch (GeneralSecurityException impossible) {
            throw new AssertionError("every JVM has " + ALGORITHM, impossible);
        }
    }
}
