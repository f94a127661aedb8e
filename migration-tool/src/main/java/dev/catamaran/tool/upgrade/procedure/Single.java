package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Step;
import java.util.List;
import java.util.Optional;

/** The offline upgrade of a standalone server, which needs no choice of the operator. */
final class Single extends Offline {

    @Override
    Optional<Finding> misfit(ClusterState cluster) {
        return Finding.noWay(
                        "the server runs in cluster mode",
                        "write the file again with catamaran upgrade init; for a cluster of one,"
                                + " use parallel clusters, as catamaran plan describes")
                .when(!cluster.nodes().get(0).leaders().isEmpty());
    }

    @Override
    boolean stopsAllServers(List<Step> steps) {
        return false;
    }

    @Override
    String gaps(UpgradeFile file, List<Step> steps) {
        return "no server answers for a minute or two; applications keep their cached lists and"
                + " configs";
    }
}
