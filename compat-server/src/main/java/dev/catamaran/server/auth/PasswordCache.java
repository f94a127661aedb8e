package dev.catamaran.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The passwords that the upstream has accepted, for SDKs that send theirs with every heartbeat. It
 * keeps only a keyed hash of each, and only in memory.
 */
final class PasswordCache {
    /** A password that nobody sent for this long may have changed unnoticed, and is forgotten. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(1);

    private static final int MAX_ENTRIES = 10_000;
    private static final String HMAC = "HmacSHA256";

    private final Clock clock;
    private final SecretKeySpec key;

    /** The least recently used comes first. */
    private final Map<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** An accepted password, and when the upstream was last asked about it. */
    private record Entry(String user, Instant asked) {
        /** A clock that was set back must not prolong an entry. */
        boolean isYoungerThan(Duration age, Instant now) {
            return Duration.between(asked, now).abs().compareTo(age) < 0;
        }
    }

    PasswordCache(Clock clock) {
        this.clock = clock;
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        this.key = new SecretKeySpec(random, HMAC);
    }

    /**
     * The user whom a name and password prove. They are checked again as often as the grants are
     * copied, and stay valid while the upstream cannot be asked.
     *
     * @param login asks the upstream for the user, or throws {@link AccessDenied}
     */
    String user(Credentials credentials, Supplier<String> login) {
        String hash = hash(credentials);
        Instant now = clock.instant();
        Entry known;
        synchronized (entries) {
            known =
                    entries.computeIfPresent(
                            hash,
                            (same, entry) -> entry.isYoungerThan(MAX_IDLE, now) ? entry : null);
            if (known != null) {
                if (known.isYoungerThan(UpstreamUsers.COPY_INTERVAL, now)) {
                    return known.user();
                }
                // other calls go on with the entry while this one asks
                entries.put(hash, new Entry(known.user(), now));
            }
        }
        try {
            String user = login.get();
            remember(hash, new Entry(user, now));
            return user;
        } catch (AccessDenied denied) {
            if (denied.status() == AccessDenied.FORBIDDEN) {
                synchronized (entries) {
                    entries.remove(hash);
                }
            } else if (known != null) {
                return known.user();
            }
            throw denied;
        }
    }

    private void remember(String hash, Entry entry) {
        synchronized (entries) {
            entries.put(hash, entry);
            if (entries.size() > MAX_ENTRIES) {
                entries.remove(entries.keySet().iterator().next());
            }
        }
    }

    private String hash(Credentials credentials) {
        String name = credentials.username();
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return HexFormat.of()
                    .formatHex(
                            mac.doFinal(
                                    (name.length() + ":" + name + credentials.password())
                                            .getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JVM has " + HMAC, e);
        }
    }
}
