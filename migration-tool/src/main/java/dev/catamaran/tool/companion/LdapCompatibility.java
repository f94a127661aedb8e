package dev.catamaran.tool.companion;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.release.Trait;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds login settings that the target would take, and read otherwise than the old server. Pure.
 */
public final class LdapCompatibility {
    /**
     * The name by which Nacos 2.0 binds each user. Later releases search with an account of their
     * own.
     */
    public static final String LDAP_PATTERN = "nacos.core.auth.ldap.userdn";

    private static final String LDAP = "nacos.core.auth.ldap.";

    private LdapCompatibility() {}

    /** The loss of LDAP logins, unless the operator has added what the target needs. */
    static Optional<Setting> ldap(ProcessSettings process) {
        NacosProperties settings = process.properties();
        boolean bindsDirectly =
                settings.get("nacos.core.auth.system.type")
                                .filter("ldap"::equalsIgnoreCase)
                                .isPresent()
                        && MemberVersion.parse(process.version())
                                .filter(Trait.BINDS_LDAP_USERS_DIRECTLY)
                                .isPresent();
        List<String> missing =
                Stream.of("basedc", "userDn", "password", "filter.prefix")
                        .map(LDAP::concat)
                        .filter(key -> settings.get(key).isEmpty())
                        .toList();
        return !bindsDirectly || missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Setting.lost(
                                LDAP_PATTERN,
                                settings.source(LDAP_PATTERN).orElse("its default"),
                                "LDAP users could not log in, because the target searches the"
                                    + " directory with an account of its own. To keep them, add "
                                        + String.join(", ", missing)
                                        + " below that key"));
    }
}
