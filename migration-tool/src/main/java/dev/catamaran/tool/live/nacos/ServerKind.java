package dev.catamaran.tool.live.nacos;

import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import java.util.Optional;

/**
 * What a server is.
 *
 * @param generation which interfaces it has
 * @param version what it says; empty if it does not say
 */
public record ServerKind(Generation generation, String version) {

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
        return has(Trait.NEEDS_FULL_HEARTBEATS);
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
        return generation != Generation.V2X || has(Trait.HAS_ONLY_2X_STORE);
    }

    /**
     * Whether the release that it names has a trait. One with the v3 API is at least the first 3.x.
     */
    public boolean has(Trait trait) {
        return NacosReleases.reported(version)
                .filter(any -> generation != Generation.CATAMARAN)
                .or(() -> Optional.of(Trait.NACOS_3.first()).filter(any -> isV3()))
                .filter(trait)
                .isPresent();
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
