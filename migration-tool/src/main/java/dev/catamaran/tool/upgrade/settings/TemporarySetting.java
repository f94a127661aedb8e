package dev.catamaran.tool.upgrade.settings;

import dev.catamaran.tool.upgrade.plan.Held;
import java.time.Duration;
import java.util.stream.Stream;

/** A key of {@code application.properties} that Nacos rereads while it runs. */
public enum TemporarySetting {
    /** Makes a server count a peer as down after one failed report instead of four. */
    FAILURE_THRESHOLD(
            "nacos.core.member.fail-access-cnt",
            0,
            3,
            Duration.ofSeconds(50),
            "HTTP writes wait or fail some seconds longer at a stop"),
    /** Keeps Nacos 2.1.2 and 2.2 from expiring their replicas of live gRPC clients. */
    CLIENT_EXPIRY(
            "nacos.naming.client.expired.time",
            86_400_000,
            180_000,
            Duration.ZERO,
            "this release may go on dropping live instances for some seconds every three minutes"),
    /** Keeps Nacos from deleting the edits of instances whose connection it has dropped. */
    EDIT_EXPIRY(
            "nacos.naming.clean.expired-metadata.expired-time",
            86_400_000,
            60_000,
            Duration.ZERO,
            "Nacos may delete the weights and offline flags of clients that reconnect by"
                    + " themselves");

    public final String key;
    public final int value;
    public final int defaultValue;

    /** After this time the node restores the default by itself; zero for never. */
    public final Duration lease;

    final String costWithout;

    TemporarySetting(String key, int value, int defaultValue, Duration lease, String costWithout) {
        this.key = key;
        this.value = value;
        this.defaultValue = defaultValue;
        this.lease = lease;
        this.costWithout = costWithout;
    }

    public static TemporarySetting withKey(String key) {
        return Stream.of(values()).filter(one -> one.key.equals(key)).findFirst().orElseThrow();
    }

    /** The former value is always Nacos's default, since the driver leaves the operator's alone. */
    public Held.Setting heldAt(String server) {
        return new Held.Setting(key, server, defaultValue);
    }
}
