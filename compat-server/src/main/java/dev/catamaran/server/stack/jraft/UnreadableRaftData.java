package dev.catamaran.server.stack.jraft;

import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.convert.LossRule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The log entries and the snapshot of one group that this member could not decode, each with its
 * remedy. Kept in memory only: a restart reads the same files and finds them again.
 */
final class UnreadableRaftData {

    private static final int MAX_NAMED = 20;

    private static final String SNAPSHOT_ADVICE =
            "if memory is short, start the member with a larger heap. Otherwise stop it;"
                    + " 'catamaran inspect HOME' names the unreadable records. Remove those at a"
                    + " Nacos server and have it save a snapshot. Then, or if only this file is"
                    + " damaged, start the member on an empty data folder while a majority of the"
                    + " others runs; without one, put a backup back";

    private final String group;
    private final List<Loss> named = new ArrayList<>();
    private long skipped;
    private Optional<Loss> snapshot = Optional.empty();

    UnreadableRaftData(String group) {
        this.group = group;
    }

    /**
     * @param record what the entry writes, if that much can be read
     */
    synchronized void entrySkipped(long index, Optional<String> record, String why) {
        if (++skipped <= MAX_NAMED) {
            named.add(
                    entry(
                            group
                                    + " index "
                                    + index
                                    + record.map(key -> " (" + key + ")").orElse(""),
                            why));
        }
    }

    private Loss entry(String where, String why) {
        return finding(
                where,
                "a committed write cannot be read: " + why,
                "it is skipped, and the group keeps its log instead of saving snapshots",
                "write or remove that record again, then send each member that names it the raft"
                        + " command dropSkipped: POST /nacos/v2/core/ops/raft with {\"groupId\":\""
                        + group
                        + "\",\"command\":\"dropSkipped\",\"value\":\"IP:RAFT_PORT\"}");
    }

    synchronized void snapshotRefused(Path file, String why) {
        snapshot =
                Optional.of(
                        finding(
                                group + " snapshot " + file,
                                why,
                                "none of it is loaded, and the group stops on this member",
                                SNAPSHOT_ADVICE));
    }

    /** The judge does not see these findings, so they are not marked as blocking. */
    private static Loss finding(String where, String what, String applied, String advice) {
        return new Loss(LossRule.UNREADABLE.id(), where, what, applied, advice, false);
    }

    /** For when a snapshot has replaced the state, or an operator gives the entries up. */
    synchronized void forgetSkipped() {
        named.clear();
        skipped = 0;
    }

    synchronized long skipped() {
        return skipped;
    }

    /** How many entries were skipped, and the first of them; empty if none was. */
    synchronized Optional<String> skippedSummary() {
        return named.stream()
                .findFirst()
                .map(
                        first ->
                                skipped
                                        + " unreadable entries, the first is "
                                        + first.key()
                                        + ": "
                                        + first.advice());
    }

    /** The file that was not loaded, why, and what to do; empty if there is none. */
    synchronized Optional<String> snapshotRefusal() {
        return snapshot.map(
                one -> one.key() + " is not loaded (" + one.what() + "): " + one.advice());
    }

    synchronized List<Loss> findings() {
        List<Loss> all = new ArrayList<>();
        snapshot.ifPresent(all::add);
        all.addAll(named);
        if (skipped > MAX_NAMED) {
            all.add(
                    entry(
                            group + ", " + (skipped - MAX_NAMED) + " later entries",
                            "see 'entry skipped' in the member's log"));
        }
        return all;
    }
}
