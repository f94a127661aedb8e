package dev.catamaran.tool.derby;

import dev.catamaran.tool.home.HomeLayout;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import dev.catamaran.tool.jraftdisk.RocksLibraries;
import dev.catamaran.tool.jraftdisk.StoreFacts;
import dev.catamaran.tool.jraftdisk.StoreReader;
import dev.catamaran.tool.model.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out whether the first of some homes holds every acknowledged write. In a cluster, each such
 * write is in the log of one of any majority of the servers. So it is enough that the homes are a
 * majority, that each has applied its own log, and that all are equal.
 */
final class ReplicaCheck {

    private static final String GROUP = "nacos_config";
    private static final int MAX_KEYS = 5;

    private static final String OVERRIDE = " To import the first home as it is, add --allow-stale.";
    private static final String CATCH_UP =
            "Start the cluster, wait until every server serves the latest configs, and stop it"
                    + " again."
                    + OVERRIDE;

    private final Path scratch;
    private final List<Finding> doubts = new ArrayList<>();
    private int voters = 1;

    private ReplicaCheck(Path scratch) {
        this.scratch = scratch;
    }

    /** The reasons to think that the first home lacks writes; none if it is complete. */
    static List<Finding> doubts(List<DerbyCopy> copies, Path scratch) throws IOException {
        ReplicaCheck check = new ReplicaCheck(scratch);
        Map<String, RowDigest> first = Map.of();
        for (int i = 0; i < copies.size(); i++) {
            DerbyCopy copy = copies.get(i);
            try {
                check.log(copy);
                Map<String, RowDigest> digests = copies.size() > 1 ? digests(copy) : Map.of();
                if (i == 0) {
                    first = digests;
                } else if (!digests.equals(first)) {
                    check.doubt(
                            "homes-differ",
                            "its database differs from that of " + copies.get(0).home(),
                            copy,
                            "Name homes of one cluster. " + CATCH_UP);
                }
            } catch (SQLException e) {
                throw DerbyCopy.damaged(copy.home(), e);
            }
        }
        int majority = check.voters / 2 + 1;
        if (copies.size() < majority) {
            check.doubt(
                    "too-few-homes",
                    "the cluster has %d servers, and fewer than %d of them can lack the last writes"
                            .formatted(check.voters, majority),
                    copies.get(0),
                    "Name at least %d homes; copies of their data folders do.%s"
                            .formatted(majority, OVERRIDE));
        }
        return check.doubts;
    }

    private static Map<String, RowDigest> digests(DerbyCopy copy) throws SQLException {
        Map<String, RowDigest> digests = new HashMap<>();
        for (DerbyTable table : DerbyTable.all(copy.connection())) {
            RowDigest digest = table.replicatedDigest(copy.connection());
            if (digest.rows() > 0) {
                digests.put(table.name(), digest);
            }
        }
        return digests;
    }

    private void log(DerbyCopy copy) throws IOException, SQLException {
        GroupFolder group = new GroupFolder(HomeLayout.of(copy.home()).raft().resolve(GROUP));
        if (!Files.isDirectory(group.log())) {
            return;
        }
        ConfigLog log = new ConfigLog();
        StoreFacts facts =
                new StoreReader(
                                RocksLibraries.ofThisMachine().toRead(Optional.empty()).load(),
                                scratch)
                        .read(group, false, log);
        voters = Math.max(voters, facts.configuration().map(it -> it.peers().size()).orElse(1));
        if (!facts.isWhole() || log.unreadableEntries() > 0) {
            doubt(
                    "log-unreadable",
                    "the raft log of %s cannot be read to its end".formatted(GROUP),
                    copy,
                    "See catamaran inspect, and name the homes of other servers." + OVERRIDE);
            return;
        }
        List<String> missing = log.notIn(copy.connection());
        if (!missing.isEmpty()) {
            doubt(
                    "behind-the-log",
                    "Derby lacks the last write in the raft log for %d configs, among them %s"
                            .formatted(
                                    missing.size(),
                                    String.join(", ", missing.stream().limit(MAX_KEYS).toList())),
                    copy,
                    "A write that Nacos rejected looks the same: publish that config again. Else: "
                            + CATCH_UP);
        }
    }

    private void doubt(String code, String what, DerbyCopy copy, String todo) {
        doubts.add(Finding.refuses(code, what, copy.home().toString(), todo));
    }
}
