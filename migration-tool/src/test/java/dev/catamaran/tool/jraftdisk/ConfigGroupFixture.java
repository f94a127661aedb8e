package dev.catamaran.tool.jraftdisk;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.caucho.hessian.io.Hessian2Output;
import com.google.protobuf.ByteString;
import dev.catamaran.registry.v2.LogEntries;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Gives a home the raft log of a cluster of three on embedded storage. */
public final class ConfigGroupFixture {

    private static final Configuration MEMBERS =
            Entries.members("127.0.0.1:7848", "127.0.0.2:7848", "127.0.0.3:7848");

    /** A statement, with the field names that Nacos serializes. */
    public static final class Sql implements Serializable {
        private static final long serialVersionUID = 1;

        final String sql;
        final Object[] args;
        boolean rollBackOnUpdateFail;

        public Sql(String sql, Object... args) {
            this.sql = sql;
            this.args = args;
        }

        public Sql orRollBack() {
            rollBackOnUpdateFail = true;
            return this;
        }
    }

    private final Path home;
    private final StoreFixture store;
    private long index = 1;

    public ConfigGroupFixture(Path home) {
        this.home = home;
        this.store =
                StoreFixture.at(new GroupFolder(home.resolve("data/protocol/raft/nacos_config")))
                        .configuration(1, 1, MEMBERS);
    }

    /** The log of a server that has not heard from a leader yet. */
    public static void writeEmptyLog(Path home) throws IOException {
        StoreFixture.at(new GroupFolder(home.resolve("data/protocol/raft/nacos_config")))
                .write(Rocks.V5);
    }

    /** Appends one transaction to the log. */
    public ConfigGroupFixture entry(Sql... statements) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        Hessian2Output hessian = new Hessian2Output(bytes);
        hessian.writeObject(new ArrayList<>(List.of(statements)));
        hessian.close();
        WriteRequest write =
                WriteRequest.newBuilder()
                        .setGroup("nacos_config")
                        .setType("java.util.ArrayList")
                        .setData(bytes.toByteString())
                        .build();
        index++;
        store.entry(index, Entries.data(index, 1, LogEntries.encode(write)));
        return this;
    }

    /** Takes the database of a home as the snapshot of the entries so far. */
    public ConfigGroupFixture snapshotOf(Path source) throws IOException {
        Path data = source.resolve("data");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes);
                Stream<Path> files = Files.walk(data.resolve("derby-data"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                zip.putNextEntry(new ZipEntry("derby_data/" + data.relativize(file)));
                Files.copy(file, zip);
            }
        }
        store.snapshot(index, 1, MEMBERS, "derby_data.zip", bytes.toByteArray());
        return this;
    }

    /** Writes the log, and returns the home. */
    public Path write() {
        store.vote(1, "127.0.0.1:7848").write(Rocks.V5);
        return home;
    }
}
