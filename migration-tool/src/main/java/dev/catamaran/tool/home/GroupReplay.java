package dev.catamaran.tool.home;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import java.util.List;

/**
 * The state that one group's snapshot and entries amount to. Applies what real state machines apply
 * (spec: jraft-groups 3); throws {@link dev.catamaran.registry.decode.DecodeException} for what it
 * cannot read, and stays as it was then.
 */
interface GroupReplay {

    /** Forgets everything. */
    void clear();

    /** Name of the one file of the group's snapshots. */
    String snapshotFile();

    /**
     * Starts from a snapshot.
     *
     * @param archive content of {@link #snapshotFile}
     * @param fileMeta what the snapshot's list of files says of it: its checksum
     * @return each record that cannot be read and is left out, with what is wrong with it
     */
    List<String> load(byte[] archive, String fileMeta);

    /** Applies a committed or last write. */
    void apply(WriteRequest request);
}
