package dev.catamaran.server.startup;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.legacyraft.store.FileLegacyStore;
import dev.catamaran.legacyraft.store.RecordFiles;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.server.disk.DurableFile;
import dev.catamaran.server.proof.WayBackCheck;
import dev.catamaran.server.stack.legacy.ForeignRecords;
import dev.catamaran.server.stack.legacy.LoadedHome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Detects that a Nacos 1.x server has run on a home whose saved phase is JRAFT. That upgrade
 * attempt is over: resuming it would overwrite what the 1.x server has acknowledged since with
 * older records.
 */
public final class RollbackCheck implements WayBackCheck.Home {

    private final Path home;

    /** Touched by one look at a time. */
    private List<String> written = List.of();

    public RollbackCheck(Path home) {
        this.home = requireNonNull(home, "home is null");
    }

    /** An epoch, and below it what no member of ours had written then. */
    private Path noted() {
        return home.resolve("data").resolve("catamaran").resolve("foreign-records");
    }

    @Override
    public void read(LoadedHome reader) throws IOException {
        RecordFiles.read(home, reader::add);
    }

    @Override
    public void note(long epoch, ForeignRecords foreign) throws IOException {
        List<String> lines = new ArrayList<>(List.of(Long.toString(epoch)));
        lines.addAll(foreign.stamps());
        if (!lines.equals(written)) {
            DurableFile.write(noted(), String.join("\n", lines) + "\n");
            written = lines;
        }
    }

    /**
     * Takes from the records of a home that is no member's any more what members of ours had noted
     * in them: by their changes an earlier attempt would be newer than all that 1.x servers have
     * written since, and nobody would unite the files of all members.
     *
     * @return how many records had such a note
     */
    static int forgetAttempt(Path home) throws IOException {
        SortedMap<String, String> without = new TreeMap<>();
        RecordFiles.read(
                home,
                (file, text) ->
                        Optional.of(text)
                                .filter(all -> all.contains("\"catamaran\""))
                                .flatMap(all -> LegacyDatum.decode(all).value())
                                .filter(datum -> !datum.catamaran().isEmpty())
                                .ifPresent(
                                        datum ->
                                                without.put(
                                                        file, datum.withCatamaran("").encode())));
        for (Map.Entry<String, String> one : without.entrySet()) {
            DurableFile.write(
                    home.resolve("data/naming/data").resolve(one.getKey()), one.getValue());
        }
        return without.size();
    }

    /** Why a member must not go on from a saved state; empty if nothing speaks against it. */
    Optional<StartRefusal> check(UpgradeState saved) throws IOException {
        if (saved.phase() != Phase.JRAFT || !Files.exists(noted())) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(noted(), StandardCharsets.UTF_8);
        if (lines.isEmpty() || !lines.get(0).equals(Long.toString(saved.epoch()))) {
            // of another time, in which 1.x servers may have had their part
            return Optional.empty();
        }
        ForeignRecords now = new ForeignRecords();
        RecordFiles.read(home, now::add);
        if (now.areAll() && !new FileLegacyStore(home).isLastUsedBy1x()) {
            // members that replaced 1.x servers one at a time still play by their rules
            return Optional.empty();
        }
        return now.since(Set.copyOf(lines.subList(1, lines.size())))
                .map(
                        file ->
                                new StartRefusal(
                                        "a 1.x server has written into this home since the cluster"
                                                + " moved to JRAFT (epoch "
                                                + saved.epoch()
                                                + "); to go on from there would undo its writes",
                                        home.resolve("data/naming/data").resolve(file).toString(),
                                        "if the 1.x cluster is the true one, begin a new attempt:"
                                                + " docs/runbooks/rollback.md; if it was started"
                                                + " by mistake and the other members went on, move"
                                                + " data/naming/data and data/catamaran/legacy away"
                                                + " together: they send the records again"));
    }
}
