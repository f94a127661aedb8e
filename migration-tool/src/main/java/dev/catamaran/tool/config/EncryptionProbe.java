package dev.catamaran.tool.config;

import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.model.config.ConfigKey;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds out whether a target encrypts the configs named {@code cipher-ALGORITHM-…}. Without the
 * plugin for that algorithm, Nacos stores them in plain text and reports success. No route lists
 * the plugins on every release, so this publishes and deletes one config for each algorithm.
 */
final class EncryptionProbe {
    private final ConfigClient target;
    private final Map<String, Boolean> encrypts = new HashMap<>();

    EncryptionProbe(ConfigClient target) {
        this.target = target;
    }

    /** Why this config must not be written, and what to do. */
    Optional<String> whyNot(ConfigKey key) throws IOException {
        if (!DatabaseReader.isEncrypted(key)) {
            return Optional.empty();
        }
        String algorithm = key.dataId().split("-", -1)[1];
        if (!encrypts.containsKey(algorithm)) {
            String dataId = "cipher-%s-catamaran-probe-%s".formatted(algorithm, UUID.randomUUID());
            encrypts.put(
                    algorithm,
                    target.encrypts(new ConfigKey(key.namespace(), key.group(), dataId)));
        }
        return encrypts.get(algorithm)
                ? Optional.empty()
                : Optional.of(
                        "the target would store it in plain text. Install the encryption plugin for '%s' on every server of the target, and restart them. If it holds no secret, rename it at the source"
                                .formatted(algorithm));
    }
}
