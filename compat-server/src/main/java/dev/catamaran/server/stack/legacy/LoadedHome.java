package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.records.SwitchRecord;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * What a 1.x server would hold if it were started on a home: its files are given to it one by one.
 * It begins with a table that should be equal and shares with it what is, so that a large home
 * costs little memory. A file that is as it was at the loading before, by its checksum, is not
 * parsed again. Knows no disk.
 */
public final class LoadedHome {

    private final RegistryTable like;
    private final Map<String, Parsed> parsed = new HashMap<>();
    private Map<String, Parsed> parsedBefore = Map.of();
    private RegistryTable table;
    private final Map<String, Counting> counting = new HashMap<>();
    private final Set<ServiceKey> services = new HashSet<>();
    private final Set<ServiceKey> lists = new HashSet<>();
    private final SortedMap<String, String> troubles = new TreeMap<>();
    private final ForeignRecords foreign = new ForeignRecords();
    private Optional<SwitchRecord> switches = Optional.empty();

    /** The file that counts for a key, until a newer one of the same key comes. */
    private record Counting(String file, RecordFile read) {}

    private record Parsed(long checksum, Optional<RecordFile> read) {}

    /**
     * A home as it was loaded.
     *
     * @param table all records
     * @param switches the cluster's switches; empty if there are none
     * @param troubles what a 1.x server would stumble over, by file
     */
    public record Loaded(
            RegistryTable table,
            Optional<SwitchRecord> switches,
            SortedMap<String, String> troubles) {
        public Loaded {
            requireNonNull(table, "table is null");
            requireNonNull(switches, "switches is null");
            troubles = Collections.unmodifiableSortedMap(new TreeMap<>(troubles));
        }
    }

    /**
     * No file has been read.
     *
     * @param like what the home should hold
     */
    public LoadedHome(RegistryTable like) {
        this.like = requireNonNull(like, "like is null");
        this.table = like;
    }

    /** The next loading of the same home, which should hold {@code likeNow}. */
    public LoadedHome again(RegistryTable likeNow) {
        LoadedHome next = new LoadedHome(likeNow);
        next.parsedBefore = parsed;
        return next;
    }

    /** Something that a 1.x server could not read. */
    public void trouble(String file, String what) {
        troubles.put(file, what);
    }

    /** The next file, with its name below the folder of the datums. */
    public void add(String file, String text) {
        try {
            long checksum = checksum(text);
            Parsed now = parsedBefore.get(file);
            if (now == null || now.checksum() != checksum) {
                now = new Parsed(checksum, RecordFile.read(file, text, like));
            }
            parsed.put(file, now);
            // files of services that no server takes any more are in no stack, and told elsewhere
            now.read().ifPresent(read -> add(file, read));
        } catch (DecodeException broken) {
            troubles.put(file, "cannot be read: " + broken.refusal());
        }
    }

    /**
     * Length and CRC: it is taken of every file at every look, and tells changes, not forgeries.
     */
    private static long checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return (long) text.length() << Integer.SIZE | crc.getValue();
    }

    private void add(String file, RecordFile read) {
        foreign.add(file, read.head(), read.valueHash());
        Counting before = counting.get(read.head().key());
        if (before != null) {
            boolean newer = read.head().isNewerThan(before.read().head());
            if (before.read().valueHash() != read.valueHash()) {
                troubles.put(
                        newer ? before.file() : file,
                        "is an older copy of a record, which a 1.4 server may load instead; a"
                                + " resync of the service removes it");
            }
            if (!newer) {
                return;
            }
        }
        counting.put(read.head().key(), new Counting(file, read));
        take(read.content().orThrow());
    }

    private void take(RecordFile.Content content) {
        if (content instanceof RecordFile.Service service) {
            services.add(service.entry().key());
            change(service.entry().key(), known -> with(service.entry(), known.instances()));
        } else if (content instanceof RecordFile.Instances list) {
            lists.add(list.entry().key());
            change(list.entry().key(), known -> with(known, list.entry().instances()));
        } else if (content instanceof RecordFile.Switches read) {
            switches = Optional.of(read.record());
        }
    }

    private interface Edit {
        ServiceEntry of(ServiceEntry known);
    }

    private void change(ServiceKey key, Edit edit) {
        table =
                table.change(
                        key, known -> Optional.of(edit.of(known.orElseGet(() -> defaults(key)))));
    }

    private static ServiceEntry defaults(ServiceKey key) {
        return ServiceEntry.of(ServiceRecord.ofDefaults(key));
    }

    private static ServiceEntry with(
            ServiceEntry service, SortedMap<InstanceKey, InstanceRecord> instances) {
        return new ServiceEntry(service.service(), service.clusters(), instances);
    }

    /** Which of the records no member of ours has written. */
    public ForeignRecords foreign() {
        return foreign;
    }

    /** All files have been given: what none of them had goes. */
    public Loaded end() {
        parsedBefore = Map.of();
        for (ServiceKey key : table.entries().keySet()) {
            boolean listed = lists.contains(key);
            if (services.contains(key)) {
                if (!listed) {
                    change(key, known -> with(known, new TreeMap<>()));
                }
            } else if (listed) {
                change(key, known -> with(defaults(key), known.instances()));
            } else {
                table = table.without(key);
            }
        }
        return new Loaded(table, switches, troubles);
    }
}
