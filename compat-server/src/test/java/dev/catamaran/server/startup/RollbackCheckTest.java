package dev.catamaran.server.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.store.FileLegacyStore;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.server.stack.legacy.LoadedHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollbackCheckTest {

    private static final UpgradeState JRAFT =
            UpgradeState.START.movedTo(Phase.MIRRORING).movedTo(Phase.JRAFT);
    private static final String LIST = "com.alibaba.nacos.naming.iplist.public##G@@";
    private static final String OURS = "{\"ballot\":3,\"index\":12}";

    @TempDir private Path home;
    private RollbackCheck check;

    @BeforeEach
    void fill() throws IOException {
        check = new RollbackCheck(home);
        write("old", 4, "");
        write("new", 5, OURS);
        LoadedHome loaded = new LoadedHome(RegistryTable.EMPTY);
        check.read(loaded);
        check.note(JRAFT.epoch(), loaded.foreign());
    }

    @Test
    void whatMembersOfOursWroteSinceIsNoReturn() throws IOException {
        write("old", 5, OURS);
        write("another", 1, OURS);

        assertThat(check.check(JRAFT)).isEmpty();
    }

    @Test
    void aRecordThatA1xServerWroteEndsTheAttempt() throws IOException {
        write("new", 6, "");

        StartRefusal refusal = new RollbackCheck(home).check(JRAFT).orElseThrow();
        assertThat(refusal.what()).contains("a 1.x server has written").contains("epoch 2");
        assertThat(refusal.where()).endsWith(LIST + "new");
        assertThat(refusal.todo()).contains("docs/runbooks/rollback.md");
    }

    @Test
    void aRecordThatWasForeignBeforeAndChangedCountsToo() throws IOException {
        write("old", 5, "");

        assertThat(check.check(JRAFT)).isPresent();
    }

    @Test
    void whatOursWroteByTheRulesOf1xIsNoReturn() throws IOException {
        writeByTheRulesOf1x();

        assertThat(check.check(JRAFT)).isEmpty();
    }

    @Test
    void afterThatA1xServerIsKnownByItsTerm() throws IOException {
        writeByTheRulesOf1x();
        write("new", 7, "");
        Files.writeString(home.resolve("data/naming/meta.properties"), "#a date\nterm=700\n");

        assertThat(check.check(JRAFT)).isPresent();
    }

    @Test
    void andOneOf14ThatKeepsNoTermByTheTimeOfItsFiles() throws IOException {
        writeByTheRulesOf1x();
        write("new", 7, "");
        Files.setLastModifiedTime(file("new"), FileTime.from(Instant.now().plusSeconds(30)));

        assertThat(check.check(JRAFT)).isPresent();
    }

    private void writeByTheRulesOf1x() throws IOException {
        try (FileLegacyStore store = new FileLegacyStore(home)) {
            store.load();
            Datum datum = new Datum(LIST + "new", "{\"instanceList\":[]}", 6, Position.NONE);
            store.applyAll(List.of(new Change.Put(datum)));
        }
    }

    @Test
    void inOtherPhasesAndEpochs1xServersMayHaveTheirPart() throws IOException {
        write("new", 6, "");

        assertThat(check.check(UpgradeState.START.movedTo(Phase.MIRRORING))).isEmpty();
        assertThat(check.check(JRAFT.fencedFor(Phase.MIRRORING))).isEmpty();
        assertThat(check.check(JRAFT.movedTo(Phase.MIRRORING).movedTo(Phase.JRAFT))).isEmpty();
    }

    @Test
    void whatAnEarlierAttemptNotedInRecordsIsForgottenOnce() throws IOException {
        assertThat(RollbackCheck.forgetAttempt(home)).isEqualTo(1);

        assertThat(LegacyDatum.decode(Files.readString(file("new"))).orThrow())
                .isEqualTo(new LegacyDatum(LIST + "new", 5, "{\"instanceList\":[]}"));
        assertThat(RollbackCheck.forgetAttempt(home)).isZero();
    }

    private Path file(String service) {
        return home.resolve("data/naming/data/public").resolve(LIST + service);
    }

    private void write(String service, long timestamp, String catamaran) throws IOException {
        Files.createDirectories(file(service).getParent());
        Files.writeString(
                file(service),
                new LegacyDatum(LIST + service, timestamp, "{\"instanceList\":[]}", catamaran)
                        .encode());
    }
}
