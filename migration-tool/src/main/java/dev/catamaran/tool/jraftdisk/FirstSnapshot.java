package dev.catamaran.tool.jraftdisk;

import com.google.protobuf.ByteString;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.tool.jraftdisk.wire.StoredFile;
import dev.catamaran.tool.jraftdisk.wire.StoredFileMeta;
import dev.catamaran.tool.jraftdisk.wire.StoredSnapshot;
import dev.catamaran.tool.jraftdisk.wire.StoredSnapshotMeta;
import dev.catamaran.tool.jraftdisk.wire.StoredVote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Makes a raft group that has a snapshot and no log, which every JRaft can open. */
public final class FirstSnapshot {
    private FirstSnapshot() {}

    /**
     * Writes the files of a group that has none.
     *
     * @param voters their raft addresses
     */
    public static void write(
            GroupFolder group, List<String> voters, SnapshotArchive kind, byte[] archive)
            throws IOException {
        Path folder = Files.createDirectories(group.snapshot(1));
        Files.write(folder.resolve(kind.fileName()), archive);
        MessageFile.SNAPSHOT.write(
                folder.resolve(SnapshotReader.META),
                StoredSnapshot.newBuilder()
                        .setMeta(
                                StoredSnapshotMeta.newBuilder()
                                        .setLastIncludedIndex(1)
                                        .setLastIncludedTerm(1)
                                        .addAllPeers(voters))
                        .addFiles(
                                StoredFile.newBuilder()
                                        .setName(kind.fileName())
                                        .setMeta(
                                                StoredFileMeta.newBuilder()
                                                        .setUserMeta(
                                                                ByteString.copyFromUtf8(
                                                                        kind.metaOf(archive)))))
                        .build());
        Files.createDirectories(group.vote().getParent());
        MessageFile.VOTE.write(
                group.vote(),
                StoredVote.newBuilder().setTerm(1).setVotedFor(voters.get(0)).build());
    }
}
