package dev.catamaran.tool.upgrade.plan;

import java.util.List;
import java.util.Optional;

/**
 * What the running servers use beyond a stock Nacos.
 *
 * @param database the platform of a database other than MySQL and Derby, such as {@code postgresql}
 * @param keptPlugins the servers' plugins that the target loads too
 * @param hasAdapter whether they have the legacy adapter
 */
public record Extensions(
        Optional<String> database, boolean usesLdap, List<String> keptPlugins, boolean hasAdapter) {
    public static final Extensions NONE = new Extensions(Optional.empty(), false, List.of(), false);
}
