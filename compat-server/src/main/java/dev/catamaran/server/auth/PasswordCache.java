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
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The passwords that the upstream has accepted, for SDKs that send theirs with every heartbeat. It
 * keeps only a keyed hash of each, and only in memory.
 *
 * <p>Nacos checks passwords against its own cache of the users, so it accepts an old one for a
 * while, and refuses every one just after its start. The age of the stored password tells which of
 * its answers to trust.
 */
final class PasswordCache {
    /** A password that nobody sent for this long may have changed unnoticed, and is forgotten. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(1);

    /** Nacos reloads its users every 15 s. */
    private static final Duration NACOS_CACHE = Duration.ofSeconds(20);

    private static final Duration RECHECK_AFTER_CHANGE = Duration.ofSeconds(1);
    private static final int MAX_ENTRIES = 10_000;
    private static final String HMAC = "HmacSHA256";

    private final Clock clock;
    private final Function<String, Optional<Duration>> passwordAge;
    private final SecretKeySpec key;

    /** The least recently used comes first. */
    private final Map<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * An accepted password.
     *
     * @param asked when the upstream was last asked about it
     * @param refused whether the upstream has refused it once since it was accepted
     */
    private record Entry(String user, Instant accepted, Instant asked, boolean refused) {
        /** A clock that was set back must not prolong an entry. */
        boolean isYoungerThan(Duration age, Instant now) {
            return Duration.between(asked, now).abs().compareTo(age) < 0;
        }
    }

    PasswordCache(Clock clock, Function<String, Optional<Duration>> passwordAge) {
        this.clock = clock;
        this.passwordAge = passwordAge;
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
        Optional<Instant> changed = passwordAge.apply(credentials.username()).map(now::minus);
        Entry known;
        synchronized (entries) {
            known =
                    entries.computeIfPresent(
                            hash,
                            (same, entry) -> entry.isYoungerThan(MAX_IDLE, now) ? entry : null);
            if (known != null) {
                Duration interval =
                        mayBeOld(known, changed)
                                ? RECHECK_AFTER_CHANGE
                                : UpstreamUsers.COPY_INTERVAL;
                if (known.isYoungerThan(interval, now)) {
                    return known.user();
                }
                // other calls go on with the entry while this one asks
                entries.put(hash, new Entry(known.user(), known.accepted(), now, known.refused()));
            }
        }
        try {
            String user = login.get();
            remember(hash, new Entry(user, now, now, false));
            return user;
        } catch (AccessDenied denied) {
            if (known == null) {
                throw denied;
            }
            if (denied.status() == AccessDenied.FORBIDDEN) {
                if (known.refused() || changed.isEmpty() || mayBeOld(known, changed)) {
                    synchronized (entries) {
                        entries.remove(hash);
                    }
                    throw denied;
                }
                // the stored password is the same, so only a second refusal counts
                remember(hash, new Entry(known.user(), known.accepted(), now, true));
            }
            return known.user();
        }
    }

    /** Whether Nacos accepted it before its cache was sure to have the stored password. */
    private static boolean mayBeOld(Entry entry, Optional<Instant> changed) {
        return changed.filter(at -> entry.accepted().isBefore(at.plus(NACOS_CACHE))).isPresent();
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
