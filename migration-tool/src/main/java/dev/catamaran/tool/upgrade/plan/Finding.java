package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.tool.release.UpgradePolicy;
import java.util.Optional;

/**
 * A reason why the upgrade must not begin.
 *
 * @param node the address that it concerns; empty for the whole cluster
 * @param check the name of the check, which scripts can rely on
 */
public record Finding(String node, String check, String evidence, String remedy) {

    /** Tests run with assertions, so none of them can see a finding that the manual lacks. */
    public Finding {
        assert FindingCatalogue.contains(check) : "add " + check + " to findings.txt";
    }

    /** The remedy for a set-up that the driver cannot manage, whatever the strategy. */
    public static final String OTHER_WAYS =
            "start the target beside it, and move there with catamaran migrate --include all and"
                + " catamaran bridge. Only a cluster of 1.x can also be upgraded with commands of"
                + " your own; see catamaran upgrade init --help";

    /** The finding whose evidence is a failure's message. */
    public static Finding of(String node, String check, Exception failure, String remedy) {
        return new Finding(node, check, String.valueOf(failure.getMessage()), remedy);
    }

    /** This finding, if the condition holds. */
    public Optional<Finding> when(boolean applies) {
        return applies ? Optional.of(this) : Optional.empty();
    }

    public String text() {
        return problem() + "\n    Do: " + remedy;
    }

    String problem() {
        return "%s%s: %s".formatted(check, node.isEmpty() ? "" : " at " + node, evidence);
    }

    public static Finding tooFewServers(int count) {
        return new Finding(
                "",
                "too-few-servers",
                "the cluster has %d of the three servers that it needs to go on while one is replaced"
                        .formatted(count),
                count == 2 ? UpgradePolicy.OFFLINE_OFFER : OTHER_WAYS);
    }

    public static Finding noWay(String evidence, String remedy) {
        return new Finding("", "no-way", evidence, remedy);
    }

    public static Finding noWay(UpgradePolicy.Obstacle obstacle) {
        return noWay(obstacle.reason(), obstacle.remedy());
    }
}
