package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.tool.upgrade.file.Way;
import java.util.List;
import java.util.Optional;

/**
 * A reason why the upgrade must not begin.
 *
 * @param node the address that it concerns; empty for the whole cluster
 * @param check the name of the check, which scripts can rely on
 */
public record Finding(String node, String check, String evidence, String remedy) {

    public String text() {
        return "%s%s: %s\n    Do: %s"
                .formatted(check, node.isEmpty() ? "" : " at " + node, evidence, remedy);
    }

    /** Refuses the releases given to {@code upgrade init} where the way passes none. */
    public static Optional<Finding> ofVia(Way way, List<String> via) {
        return via.isEmpty() || way == Way.ROLLING
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                "",
                                "no-way",
                                "only a cluster of 2.x passes other releases",
                                "leave out --via"));
    }
}
