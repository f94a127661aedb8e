package dev.catamaran.tool.live.nacos;

import static java.util.Objects.requireNonNull;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a server is.
 *
 * @param generation which interfaces it has
 * @param version what it says; empty if it does not say
 */
public record ServerKind(Generation generation, String version) {

    private static final Pattern RELEASE = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    /** For the calls of the v1 API that 1.2 to 2.x and Catamaran members take alike. */
    public static final ServerKind ANY_WITH_V1 = new ServerKind(Generation.V2X, "");

    /** For the calls of the v3 API. */
    public static final ServerKind ANY_WITH_V3 = new ServerKind(Generation.V3X, "");

    public ServerKind {
        requireNonNull(generation, "generation is null");
        requireNonNull(version, "version is null");
    }

    public boolean isV3() {
        return generation == Generation.V3X;
    }

    /** Whether it says that it is Nacos 1.0 or 1.1: no permissions, no choice of namespace ids. */
    public boolean isBefore12() {
        return generation == Generation.V1X && isAtLeast(1, 0) && !isAtLeast(1, 2);
    }

    /**
     * Whether it shows only clusters that have instances: what is configured for others is kept but
     * cannot be read back.
     */
    public boolean hidesEmptyClusters() {
        return generation == Generation.V2X || generation == Generation.V3X;
    }

    /** Whether what operators set for an instance is kept apart from what its client registered. */
    public boolean keepsOverrides() {
        return generation == Generation.V2X || generation == Generation.V3X;
    }

    /** Whether a service that is created there can take ephemeral instances afterwards. */
    public boolean createsEphemeralServices() {
        return generation != Generation.V2X || isAtLeast(2, 2);
    }

    /** Whether it says that it is this Nacos release or a later one. */
    public boolean isAtLeast(int major, int minor) {
        Matcher release = RELEASE.matcher(version);
        if (generation == Generation.CATAMARAN || !release.lookingAt()) {
            return generation == Generation.V3X && major < 3;
        }
        int itsMajor = Integer.parseInt(release.group(1));
        return itsMajor > major
                || (itsMajor == major && Integer.parseInt(release.group(2)) >= minor);
    }

    @Override
    public String toString() {
        String name =
                switch (generation) {
                    case V1X -> "Nacos 1.x";
                    case V2X -> "Nacos 2.x";
                    case V3X -> "Nacos 3.x";
                    case CATAMARAN -> "Catamaran";
                };
        return version.isEmpty() ? name : name + " (" + version + ")";
    }
}
