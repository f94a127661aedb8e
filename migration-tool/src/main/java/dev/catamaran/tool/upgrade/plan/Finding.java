package dev.catamaran.tool.upgrade.plan;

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
}
