package dev.catamaran.legacyraft.store;

import static java.util.Objects.requireNonNull;

import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.Tombstone;
import dev.catamaran.legacyraft.core.Tombstones;
import dev.catamaran.registry.convert.Conversion;
import dev.catamaran.registry.convert.LossReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store in a home of 1.x form (spec: legacy-raft 5), with what 1.x does not keep beside it in
 * {@code data/catamaran/legacy}. A version's position is the highest that stands in the version
 * file, in a datum or in a tombstone, so that a change is one durable write; while several datums
 * change, the version file says so and counts alone.
 */
public final class FileLegacyStore implements LegacyStore {

    private static final Logger LOG = LoggerFactory.getLogger(FileLegacyStore.class);

    private static final int MAX_NAMED = 10;

    private final Home home;
    private final SafeFiles files;
    private final DatumFiles datumFiles;
    private final OwnFiles ownFiles;
    private final PledgeFiles pledgeFiles;
    private final Journal journal;
    private final KeyLog keyLog;
    private final HeldBackLog heldBack;
    private final Takeover takeover;
    private final AdoptedFiles adopted;

    /** Files that were written or removed and that the disk may not know of. */
    private final Set<Path> unsynced = new LinkedHashSet<>();

    private OwnFiles.Version version = OwnFiles.Version.NONE;
    private Position reached = Position.NONE;
    private volatile LossReport leftBehind = LossReport.NONE;

    /** A store in a home; touches nothing before {@link #load()}. */
    public FileLegacyStore(Path home) {
        this(home, Defence.ALL);
    }

    FileLegacyStore(Path home, Set<Defence> defences) {
        this.home = new Home(requireNonNull(home, "home is null").toAbsolutePath().normalize());
        this.files = new SafeFiles(this.home.unfinished());
        this.datumFiles = new DatumFiles(this.home, files, defences);
        this.ownFiles = new OwnFiles(this.home, files);
        this.pledgeFiles = new PledgeFiles(this.home, files);
        this.journal = new Journal(this.home.journal());
        this.keyLog = new KeyLog(this.home.keys(), files);
        this.heldBack = new HeldBackLog(this.home.heldBack(), files);
        this.adopted = new AdoptedFiles(this.home.adopted(), files);
        this.takeover = new Takeover(this.home, files, ownFiles, datumFiles);
    }

    @Override
    public Held load() throws IOException {
        journal.close();
        files.clean();
        boolean opened = takeover.isDone();
        // before anything is written: what is younger was written by others
        FileTime lastBuried = ownFiles.lastBuried();
        if (opened) {
            takeover.again();
            writeAgain();
        }
        version = ownFiles.readVersion();
        if (!adopted.read()) {
            loseAdopted();
        }
        DatumFiles.Reading reading = datumFiles.read();
        KeyMap<Datum> datums = KeyMap.empty();
        reached = version.position();
        for (Datum read : reading.datums().values()) {
            Datum found = adopted.found(read, !datumFiles.hasTwins(read.key()));
            Datum datum = version.foreign() ? found.at(Position.NONE) : found;
            datums = datums.with(datum.key(), datum);
            reached = reached.max(datum.position());
        }
        Tombstones tombstones = Tombstones.NONE;
        List<String> alive = new ArrayList<>();
        for (Tombstone tombstone : ownFiles.readTombstones()) {
            String key = tombstone.key();
            Optional<Datum> datum = datums.get(key);
            reached = version.foreign() ? reached : reached.max(tombstone.position());
            if (datum.isPresent() && datum.get().position().compareTo(tombstone.position()) > 0) {
                continue;
            }
            if (datum.isPresent() && isYounger(key, lastBuried)) {
                // a 1.x server has used the home since, and made it again
                alive.add(key);
                continue;
            }
            if (datum.isPresent()) {
                datumFiles.remove(key, adopted.replace(key));
                datums = datums.without(key);
            }
            tombstones = tombstones.with(tombstone);
        }
        for (String key : alive) {
            ownFiles.unbury(key);
        }
        leftBehind = Conversion.illegal(reading.illegal());
        leftBehind.losses().forEach(loss -> LOG.warn("record-left-behind {}", loss));
        setBrokenAside(reading.broken());
        missOwn();
        missLost(datums, opened);
        if (!opened && datums.size() >= AdoptedFiles.MANY) {
            takeover.backUpAhead();
        }
        long term = ownFiles.readTerm();
        PledgeFiles.Pledge pledge = pledgeFiles.read(reached.ballot(), term);
        boolean whole = !version.mixed() && !version.damaged();
        long ballot = Math.max(pledge.ballot(), reached.ballot());
        reached = whole ? reached : version.position();
        LOG.info(
                "legacy-store-loaded datums={} position={} ballot={} mixed={} damaged={}",
                datums.size(),
                reached,
                ballot,
                version.mixed(),
                version.damaged());
        return new Held(
                ballot,
                ballot == pledge.ballot() ? pledge.votedFor() : Optional.empty(),
                Math.max(pledge.term(), term),
                reached,
                version.mixed(),
                version.damaged(),
                datums,
                tombstones,
                heldBack.read());
    }

    /** Whether a 1.x server has written here since a member of ours did; changes nothing. */
    public boolean isLastUsedBy1x() throws IOException {
        return takeover.isLastUsedBy1x();
    }

    /** Writes the files of the last changes again, which a power cut may have taken. */
    private void writeAgain() throws IOException {
        if (ownFiles.isTermOf1x()) {
            // a 1.x server has used the home since: what it has changed or deleted is newer
            ownFiles.writeVersion(OwnFiles.Version.FOREIGN);
            keyLog.forget();
            heldBack.forget();
            adopted.forget();
            journal.clear();
            ownFiles.takeTermOver();
            return;
        }
        Journal.Changes changes = journal.read();
        if (changes.equals(Journal.Changes.NONE)) {
            return;
        }
        // what is deleted is told from what is alive by the log of both
        ownFiles.readTombstones();
        for (Change change : changes.written()) {
            unsynced.add(datumFiles.path(change.key()));
        }
        writeFiles(withoutOverwritten(changes));
        settle();
        if (!changes.open().isEmpty()) {
            ownFiles.settleLoss();
            LOG.info("journal-replayed changes={}", changes.open().size());
        }
    }

    /** After a power cut, too, what a 1.x server has written since is newer. */
    private List<Change> withoutOverwritten(Journal.Changes changes) throws IOException {
        Map<String, Change> newest = new LinkedHashMap<>();
        for (Change change : changes.written()) {
            if (datumFiles.isTorn(change.key())) {
                newest.put(change.key(), change);
            }
        }
        changes.open().forEach(change -> newest.put(change.key(), change));
        for (Change change : List.copyOf(newest.values())) {
            if (datumFiles.isOverwritten(change, changes.at())) {
                LOG.info("journal-passed-over key={} because=written since", change.key());
                ownFiles.unbury(change.key());
                newest.remove(change.key());
            }
        }
        return List.copyOf(newest.values());
    }

    /** A file that a crash left behind is older than the note that it is deleted. */
    private boolean isYounger(String key, FileTime lastBuried) throws IOException {
        return datumFiles.written(key).compareTo(lastBuried) > 0;
    }

    /**
     * Records of the home that no member of ours can hold, because no server takes their names now,
     * as {@link #load()} found them. Their files stay where they are.
     */
    public LossReport leftBehind() {
        return leftBehind;
    }

    /**
     * Broken files make a home incomplete, whoever wrote it, and that must be known for good: a 1.x
     * server that a crash has stopped was often the last to need what it was writing.
     */
    private void setBrokenAside(List<Path> broken) throws IOException {
        if (broken.isEmpty()) {
            return;
        }
        openForWriting();
        markDamaged();
        for (Path file : broken) {
            Path kept = SafeFiles.setAside(file, home.quarantine());
            LOG.warn(
                    "datum-quarantined file={} kept={} advice=the record in it is missing on this"
                            + " member until the leader has sent it again",
                    file,
                    kept);
        }
    }

    /** Without their positions the records are of no one version, until a leader has named one. */
    private void loseAdopted() throws IOException {
        LOG.warn(
                "adopted-list-broken kept={} advice=this member does not lead until a leader has"
                        + " told it what there is",
                SafeFiles.copyAside(home.adopted(), home.quarantine()));
        version = new OwnFiles.Version(version.position(), true, true, version.foreign());
        ownFiles.writeVersion(version);
        adopted.forget();
    }

    private void missOwn() throws IOException {
        if (ownFiles.isLost()) {
            LOG.warn(
                    "own-files-broken advice=nothing; this member does not lead until a leader has"
                            + " told it what there is");
            markDamaged();
            ownFiles.settleLoss();
        }
    }

    /** Keeps in mind that records are missing, until a leader has sent them again. */
    private void markDamaged() throws IOException {
        if (!version.damaged()) {
            Position floor = version.mixed() ? version.position() : reached;
            version = new OwnFiles.Version(floor, version.mixed(), true, version.foreign());
            ownFiles.writeVersion(version);
        }
    }

    /**
     * Records whose files are gone, which only {@link KeyLog} knows. Without them the position that
     * this member has reached would be a false promise, and its next followers would delete them.
     */
    private void missLost(KeyMap<Datum> datums, boolean opened) throws IOException {
        Set<String> found = new TreeSet<>();
        datums.forEach((key, datum) -> found.add(key));
        Set<String> lost = keyLog.compare(found, opened);
        lost.removeIf(ownFiles::isBuried);
        if (!lost.isEmpty()) {
            markDamaged();
            LOG.warn(
                    "datums-lost count={} keys={} folder={} advice=this member does not lead until"
                            + " the leader has sent them again; if they are gone on all members,"
                            + " put the folder back from a backup",
                    lost.size(),
                    lost.stream().limit(MAX_NAMED).toList(),
                    home.datums());
        }
        if (takeover.isDone()) {
            keyLog.write();
        }
    }

    @Override
    public void apply(Effect.Save save) throws IOException {
        openForWriting();
        if (save instanceof Effect.SaveBallot vote) {
            pledgeFiles.write(new PledgeFiles.Pledge(vote.ballot(), vote.votedFor(), vote.term()));
            ownFiles.writeTerm(vote.term());
        } else if (save instanceof Effect.SaveTerm moved) {
            ownFiles.writeTermNowAndThen(moved.term());
        } else if (save instanceof Effect.SaveChange change) {
            applyAll(List.of(change.change()));
        } else if (save instanceof Effect.SavePosition stamp) {
            settle();
            mark(OwnFiles.Version.at(stamp.position()));
        } else if (save instanceof Effect.SaveVersion next) {
            applyVersion(next);
        } else if (save instanceof Effect.SaveHeldBack changes) {
            heldBack.write(changes);
        }
    }

    @Override
    public void applyAll(List<Change> changes) throws IOException {
        if (changes.isEmpty()) {
            return;
        }
        openForWriting();
        long length = journal.append(changes);
        writeFiles(changes);
        journal.written();
        reached = changes.get(changes.size() - 1).position();
        if (length > Journal.MAX_BYTES) {
            settle();
        }
    }

    /** Writes what is left of each key after some changes. */
    private void writeFiles(List<Change> changes) throws IOException {
        Map<String, Change> newest = new LinkedHashMap<>();
        changes.forEach(change -> newest.put(change.key(), change));
        for (Change change : newest.values()) {
            if (change instanceof Change.Put put) {
                adopted.replace(put.key());
                unsynced.add(datumFiles.write(put.datum()));
                ownFiles.unbury(put.key());
                keyLog.has(put.key());
            } else if (change instanceof Change.Delete delete) {
                ownFiles.bury(delete.tombstone());
                datumFiles.remove(delete.key(), adopted.replace(delete.key()));
                keyLog.hasNot(delete.key());
                unsynced.add(datumFiles.path(delete.key()));
            }
        }
        unsynced.add(home.tombstones());
        unsynced.add(home.keys());
    }

    /** Waits until the disk has all files, and needs the journal no more. */
    private void settle() throws IOException {
        SafeFiles.syncAll(unsynced);
        unsynced.clear();
        journal.clear();
    }

    @Override
    public void close() throws IOException {
        settle();
        journal.close();
    }

    private void applyVersion(Effect.SaveVersion next) throws IOException {
        settle();
        mark(new OwnFiles.Version(reached, true, version.damaged(), version.foreign()));
        List<Change> changes = new ArrayList<>();
        adopted.adopt(next.puts()).forEach(datum -> changes.add(new Change.Put(datum)));
        next.deletes().forEach(gone -> changes.add(new Change.Delete(gone)));
        writeFiles(changes);
        settle();
        mark(OwnFiles.Version.at(next.position()));
    }

    private void mark(OwnFiles.Version next) throws IOException {
        if (!next.mixed()) {
            ownFiles.unburyAfter(next.position());
        }
        ownFiles.writeVersion(next);
        version = next;
        reached = next.position();
    }

    /** Backs a home up that somebody else wrote, before anything in it changes. */
    private void openForWriting() throws IOException {
        if (takeover.isDone()) {
            return;
        }
        String backup = takeover.backUp();
        if (!backup.isEmpty()) {
            ownFiles.takeTermOver();
        }
        keyLog.write();
        takeover.finish(backup);
    }

    /**
     * Ends the legacy stack in this home: its datums move to the archive, with a list of them, and
     * stay there.
     *
     * @param epoch transition epoch in which the cluster finalized
     * @return the archive; empty if there was nothing to move
     */
    public Optional<Path> archive(long epoch) throws IOException {
        if (!Files.isDirectory(home.datums())) {
            return Optional.empty();
        }
        openForWriting();
        close();
        Path target = Backup.free(home.archive(), "legacy-epoch-" + epoch + "-");
        Files.move(home.datums(), target.resolve("data"), StandardCopyOption.ATOMIC_MOVE);
        // the version goes with its datums: without them it would be a false promise
        Files.move(home.legacy(), target.resolve("legacy"), StandardCopyOption.ATOMIC_MOVE);
        Backup.writeManifest(target);
        SafeFiles.syncFolder(home.naming());
        return Optional.of(target);
    }
}
