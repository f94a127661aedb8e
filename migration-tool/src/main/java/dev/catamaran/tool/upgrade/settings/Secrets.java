package dev.catamaran.tool.upgrade.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.DerivedIdentity;
import dev.catamaran.tool.release.SettingNames;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.security.TokenSigner;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The secrets that a running server's settings have; each is empty if it is not set. */
public record Secrets(String token, String identityKey, String identity) {
    public static final Secrets NONE = new Secrets("", "", "");

    public static Secrets read(SettingsControl control, String address, String release)
            throws IOException, InterruptedException {
        String token =
                Trait.READS_DEFAULT_TOKEN_KEYS.test(release)
                        ? SecuritySettings.EARLIEST_TOKEN_SECRET
                        : SecuritySettings.TOKEN_SECRET;
        Map<String, String> values =
                SecuritySettings.read(
                        control,
                        address,
                        release,
                        List.of(token, SecuritySettings.IDENTITY_KEY, SecuritySettings.IDENTITY));
        return new Secrets(
                values.getOrDefault(token, ""),
                values.getOrDefault(SecuritySettings.IDENTITY_KEY, ""),
                values.getOrDefault(SecuritySettings.IDENTITY, ""));
    }

    /** Tells the identity from another, without revealing it. */
    public String identityDigest() {
        return DerivedIdentity.hmac("identity digest".getBytes(UTF_8), identity);
    }

    /**
     * The settings that give an earlier release these secrets; none if it has them already. An
     * upgrade may have changed the spelling of the token secret, and added an identity.
     */
    public Map<String, String> changesTo(Secrets earlier, String release) {
        Map<String, String> changes = new TreeMap<>();
        if (!TokenSigner.isSameKey(token, earlier.token)) {
            changes.put(
                    Trait.READS_DEFAULT_TOKEN_KEYS.test(release)
                            ? SecuritySettings.EARLIEST_TOKEN_SECRET
                            : SecuritySettings.TOKEN_SECRET,
                    token);
        }
        if (!identity.isEmpty()
                && !earlier.identity.isEmpty()
                && !identity.equals(earlier.identity)) {
            changes.put(SecuritySettings.IDENTITY_KEY, identityKey);
            changes.put(SecuritySettings.IDENTITY, identity);
        }
        SettingNames.ofServer(release).addReferences(changes);
        return changes;
    }

    @Override
    public String toString() {
        return "Secrets[***]";
    }
}
