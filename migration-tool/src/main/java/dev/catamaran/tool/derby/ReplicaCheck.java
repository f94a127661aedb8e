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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds out whether the first of some homes holds every acknowledged write. In a cluster, each such
 * write is in the log of one of any majority of the servers. So it is enough that the homes are a
 * majority, that each has applied its own log, and that all are equal.
 */
final class ReplicaCheck {

    private static final String GROUP = "nacos_config";

    /** Old history is deleted by local time, so a replay in another zone deletes other rows. */
    private static final String HISTORY = "his_config_info";

    private static final String OVERRIDE = " To import the first home as it is, add --allow-stale.";
    private static final String CATCH_UP =
            "Leave out a server that stopped early, if the others are a majority. Otherwise start"
                + " the cluster on Derby, wait until every server serves the latest configs, and"
                + " stop it again."
                    + OVERRIDE;

    private final Path scratch;
    private final List<Finding> doubts = new ArrayList<>();
    private int voters;
    private int logs;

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
                Map<String, RowDigest> digests = copy.replicatedDigests();
                check.log(copy, digests);
                if (i == 0) {
                    first = digests;
                } else if (!digests.equals(first)) {
                    check.doubt(
                            "homes-differ",
                            "its database differs from that of "
                                    + copies.get(0).home()
                                    + " in "
                                    + String.join(", ", differing(first, digests)),
                            copy,
                            "Name homes of one cluster. " + CATCH_UP);
                }
            } catch (SQLException e) {
                throw DerbyCopy.damaged(copy.home(), e);
            }
        }
        int majority = check.voters / 2 + 1;
        if (check.voters > 0 && check.logs < majority) {
            check.doubt(
                    "too-few-homes",
                    "the cluster has %d servers, and fewer than %d of them can lack the last writes"
                            .formatted(check.voters, majority),
                    copies.get(0),
                    "Name at least %d homes; copies of their whole data folders do.%s"
                            .formatted(majority, OVERRIDE));
        }
        return check.doubts;
    }

    private static SortedSet<String> differing(
            Map<String, RowDigest> one, Map<String, RowDigest> other) {
        SortedSet<String> tables = new TreeSet<>(one.keySet());
        tables.addAll(other.keySet());
        tables.removeIf(table -> Objects.equals(one.get(table), other.get(table)));
        return tables;
    }

    private void log(DerbyCopy copy, Map<String, RowDigest> stored)
            throws IOException, SQLException {
        GroupFolder group = new GroupFolder(HomeLayout.of(copy.home()).raft().resolve(GROUP));
        if (!Files.isDirectory(group.path())) {
            return;
        }
        logs++;
        StoreReader reader =
                new StoreReader(
                        RocksLibraries.ofThisMachine().toRead(Optional.empty()).load(), scratch);
        StoreFacts facts = reader.read(group);
        if (facts.isWhole() && facts.configuration().isEmpty()) {
            doubt("behind-the-log", "the server has never joined its cluster", copy, CATCH_UP);
        }
        voters = Math.max(voters, facts.configuration().map(it -> it.peers().size()).orElse(1));
        Optional<Map<String, RowDigest>> replayed =
                facts.isWhole()
                        ? ConfigLog.replay(
                                copy.home(), group, reader, scratch.resolve("replay-" + logs))
                        : Optional.empty();
        if (replayed.isEmpty()) {
            doubt(
                    "log-unreadable",
                    "the raft log of %s cannot be replayed to its end".formatted(GROUP),
                    copy,
                    "See catamaran inspect, and name the homes of other servers." + OVERRIDE);
            return;
        }
        SortedSet<String> stale = differing(stored, replayed.get());
        stale.remove(HISTORY);
        if (!stale.isEmpty()) {
            doubt(
                    "behind-the-log",
                    "Derby differs from the raft snapshot and log in " + String.join(", ", stale),
                    copy,
                    CATCH_UP);
        }
    }

    private void doubt(String code, String what, DerbyCopy copy, String todo) {
        doubts.add(Finding.refuses(code, what, copy.home().toString(), todo));
    }
}
