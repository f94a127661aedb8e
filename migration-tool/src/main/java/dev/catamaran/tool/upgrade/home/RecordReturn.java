package dev.catamaran.tool.upgrade.home;

import dev.catamaran.registry.convert.Conversion;
import dev.catamaran.registry.convert.V2Service;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.BatchRequests;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.ServiceJson;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.tool.derby.DerbySnapshot;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.home.HomeInspection;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import dev.catamaran.tool.jraftdisk.Peer;
import dev.catamaran.tool.live.VisibleRecords;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.records.RecordSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Gives the old data of a standalone server the persistent records of the release that followed it.
 * Both servers are stopped, so no write can come in between. It can be repeated, also after a kill,
 * and keeps the files that it replaces in {@code records-before-N}.
 */
public final class RecordReturn {

    /** In the later data: the digest of the records that have been returned. */
    private static final String RETURNED = "catamaran-records-returned";

    /** Marks the data of Nacos 2.x, which a kill between two moves leaves without its groups. */
    private static final String HAD_GROUPS = "catamaran-had-groups";

    private RecordReturn() {}

    /** Returns what was done. Records that cannot be converted are named, and fail nothing. */
    public static String run(Path later, Path old) throws IOException {
        // the conversion writes no raft log, so only a server that has run leaves one
        if (!Files.isDirectory(old) || RaftLogs.in(later).isEmpty()) {
            return "The later release has stored no records.";
        }
        try {
            RecordSet records = recordsOf(StandaloneData.inspect(later));
            Path returned = later.resolve(RETURNED);
            String digest = records.effective().digest().toString();
            // the old server may have run since, and taken newer writes
            if (Files.exists(returned) && Files.readString(returned).equals(digest)) {
                return "These records have been returned before.";
            }
            Optional<HomeInspection> stored = StandaloneData.inspect(old);
            if (stored.flatMap(home -> home.records().jraft()).isPresent()) {
                replaceGroups(records, old, voterOf(stored.get()));
            } else {
                updateFiles(records, recordsOf(stored).table(), old);
            }
            DurableFiles.replace(returned, digest.getBytes(StandardCharsets.UTF_8));
            return "%s has the %d persistent instances of the later release."
                    .formatted(old, records.table().instanceCount());
        } catch (Refusal refusal) {
            // The old server must still start. The driver sees that the records are not there.
            return "The records were not returned: " + refusal.getMessage();
        }
    }

    /**
     * Gives the old data of a cluster's server the {@link PackedGroups} of the later release. Every
     * server gets the same, so their raft logs can begin anew.
     */
    public static String ofCluster(InputStream packed, Path old) throws IOException, Refusal {
        Path incoming = old.resolve("records-incoming");
        HomeCopy.remove(incoming);
        PackedGroups.unpack(packed, incoming);
        Path groups = incoming.resolve(GroupFolder.RAFT);
        RecordSet records = PackedGroups.recordsIn(incoming);
        // in the earlier release this group may also hold the 1.x store, so it keeps its switches
        HomeCopy.remove(groups.resolve(BatchRequests.GROUP));
        Path raft = old.resolve(GroupFolder.RAFT);
        if (Files.isDirectory(raft.resolve(GroupPayloads.INSTANCES))) {
            DurableFiles.replace(old.resolve(HAD_GROUPS), new byte[0]);
        }
        boolean is1x = !Files.exists(old.resolve(HAD_GROUPS));
        for (Path group : StoppedHome.children(groups)) {
            if (is1x && !group.endsWith(DerbySnapshot.GROUP)) {
                HomeCopy.remove(group);
            }
        }
        // Nacos 2.0 and 2.1 can fall back to their 1.x store when they start together
        if (is1x || Files.exists(old.resolve("upgrade.state"))) {
            replace1xStore(records, old);
        }
        replaceGroups(groups, old);
        HomeCopy.remove(incoming);
        return "%s has the %d persistent instances of the later release."
                .formatted(old, records.table().instanceCount());
    }

    private static void replace1xStore(RecordSet records, Path old) throws IOException {
        // Nacos would replay its old log over the files
        Path group = old.resolve(GroupFolder.RAFT).resolve(BatchRequests.GROUP);
        StoppedHome.moveInto(
                StoppedHome.unused(old, "records-before-"),
                Stream.of(group).filter(Files::exists).toList());
        // the operator has agreed to lose the services that 1.x cannot hold
        List<ServiceEntry> entries = new ArrayList<>();
        for (ServiceEntry entry : records.table().entries().values()) {
            V2Service service = V2Service.of(entry, records.overrides().values());
            Conversion.toV1(service).value().ifPresent(entries::add);
        }
        RegistryTable stored =
                StandaloneData.inspect(old)
                        .flatMap(home -> home.records().legacy())
                        .map(stack -> stack.records().table())
                        .orElse(RegistryTable.EMPTY);
        updateFiles(RegistryTable.of(entries), stored, old);
    }

    private static RecordSet recordsOf(Optional<HomeInspection> home) throws IOException, Refusal {
        return StandaloneData.records(
                home.map(HomeInspection::records),
                () -> {
                    throw new Refusal("Nacos 1.3.1 and 1.3.2 do not keep them in files.");
                });
    }

    /** A standalone server elects itself only under the address that its groups have stored. */
    private static String voterOf(HomeInspection home) throws Refusal {
        return home.stores().stream()
                .flatMap(store -> store.configuration().stream())
                .flatMap(configuration -> configuration.all().stream())
                .map(Peer::toString)
                .findFirst()
                .orElseThrow(() -> new Refusal("the old raft groups name no server."));
    }

    private static void replaceGroups(RecordSet records, Path old, String voter)
            throws IOException, Refusal {
        Path incoming = old.resolve("records-incoming");
        HomeCopy.remove(incoming);
        StandaloneData.writeGroups(records, incoming, List.of(voter));
        replaceGroups(incoming, old);
    }

    private static void replaceGroups(Path incoming, Path old) throws IOException {
        Path raft = old.resolve(GroupFolder.RAFT);
        DurableFiles.syncTree(incoming);
        Path aside = StoppedHome.unused(old, "records-before-");
        for (Path group : StoppedHome.children(incoming)) {
            Path earlier = raft.resolve(group.getFileName());
            StoppedHome.moveInto(aside, Stream.of(earlier).filter(Files::exists).toList());
            StoppedHome.moveInto(raft, List.of(group));
        }
        Files.delete(incoming);
    }

    /** Touches only the services that differ, since 2.x has dropped some fields of the others. */
    private static void updateFiles(RecordSet records, RegistryTable stored, Path old)
            throws IOException, Refusal {
        List<ServiceEntry> entries = new ArrayList<>();
        for (ServiceEntry entry : records.table().entries().values()) {
            V2Service service = V2Service.of(entry, records.overrides().values());
            StandaloneData.require(Conversion.toV1(service), "Nacos 1.x").ifPresent(entries::add);
        }
        updateFiles(RegistryTable.of(entries), stored, old);
    }

    private static void updateFiles(RegistryTable wanted, RegistryTable stored, Path old)
            throws IOException {
        Set<ServiceKey> changed = new TreeSet<>();
        VisibleRecords.differences(
                        VisibleRecords.of(stored, false),
                        VisibleRecords.of(wanted, false),
                        Integer.MAX_VALUE)
                .forEach(difference -> changed.add(difference.service()));
        Path files = Files.createDirectories(old.resolve("naming/data"));
        DataCopy.tree(files, StoppedHome.unused(old, "records-before-"));
        for (ServiceKey key : changed) {
            Optional<ServiceEntry> entry = wanted.entry(key);
            write(files, new LegacyKey.Service(key), entry.map(ServiceJson::encode));
            write(
                    files,
                    new LegacyKey.Instances(key),
                    entry.map(one -> InstancesJson.encode(one.instances().values())));
        }
    }

    /** Nacos 1.4 names a file by its key, whereas earlier releases write # for each colon. */
    private static void write(Path files, LegacyKey key, Optional<String> value)
            throws IOException {
        Path folder = Files.createDirectories(files.resolve(key.namespace()));
        Path escaped = folder.resolve(key.fileName());
        Path file = Files.exists(escaped) ? escaped : folder.resolve(key.text());
        if (value.isPresent()) {
            byte[] datum =
                    new LegacyDatum(key.text(), 0, value.get())
                            .encode()
                            .getBytes(StandardCharsets.UTF_8);
            // Nacos would read a temporary file whose name begins like a key
            Path incoming = folder.resolve("incoming");
            DurableFiles.replace(file, incoming, () -> DurableFiles.write(incoming, datum));
        } else if (Files.deleteIfExists(file)) {
            DurableFiles.sync(folder);
        }
    }
}
