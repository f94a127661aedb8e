package dev.catamaran.tool.jraftdisk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** The raft group of a Nacos 2.0 that has taken snapshots and was restarted. */
public record AgedLog(Path data) {
    public GroupFolder group() {
        return new GroupFolder(
                data.resolve(GroupFolder.RAFT).resolve("naming_persistent_service_v2"));
    }

    /** Writes it with one range delete in a table, and one in the write-ahead log. */
    public AgedLog write() {
        StoreFixture.small(data.resolve(GroupFolder.RAFT))
                .firstIndex(6)
                .snapshot(5, 1, Entries.members("10.0.0.1:7848"), new byte[] {1})
                .write(Rocks.V5);
        Rocks.maker(Rocks.V5).truncate(group().log(), LogPass.key(4));
        Rocks.maker(Rocks.V5).truncate(group().log(), LogPass.key(6));
        return this;
    }

    public void compact(String rocksDb) {
        Rocks.maker(rocksDb).compact(group().log());
    }

    /** Every key and value, as a server with this RocksDB reads them. */
    public List<String> read(String rocksDb) throws IOException {
        List<String> entries = new ArrayList<>();
        HexFormat hex = HexFormat.of();
        try (RocksDoor.Store store = Rocks.maker(rocksDb).create(group().log())) {
            for (Family family : Family.values()) {
                try (RocksDoor.Cursor at = store.from(family, LogPass.key(0))) {
                    for (; at.isValid(); at.next()) {
                        entries.add(
                                family
                                        + " "
                                        + hex.formatHex(at.key())
                                        + " "
                                        + hex.formatHex(at.value()));
                    }
                }
            }
        }
        return entries;
    }

    public Map<String, String> files() {
        return StoreFixture.picture(data);
    }
}
