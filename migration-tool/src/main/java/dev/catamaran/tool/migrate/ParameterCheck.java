package dev.catamaran.tool.migrate;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.Generation;
import dev.catamaran.tool.live.nacos.ParameterLimits;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.release.Trait;
import java.util.Map;
import java.util.Optional;

/** The parameter check of Nacos 2.3 and later, with its default limits. Pure. */
public final class ParameterCheck {

    private static final TargetRules RULES =
            new TargetRules(
                    new ServerKind(Generation.V2X, Trait.CHECKS_PARAMETERS.first().text()),
                    ParameterLimits.DEFAULT,
                    RegistryTable.EMPTY);

    private ParameterCheck() {}

    /** Why it would refuse to register this instance, persistent or ephemeral; empty if not. */
    public static Optional<String> refusal(
            ServiceKey service, String cluster, String ip, Map<String, String> metadata) {
        return RULES.checkedService(service).or(() -> RULES.checkedInstance(cluster, ip, metadata));
    }
}
