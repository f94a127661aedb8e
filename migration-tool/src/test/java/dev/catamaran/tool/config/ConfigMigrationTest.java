package dev.catamaran.tool.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Namespace;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConfigMigrationTest {

    private static final ConfigKey APP = new ConfigKey("", "DEFAULT_GROUP", "app.yaml");
    private static final ConfigKey DB = new ConfigKey("dev", "G", "db.properties");

    private FakeConfigServer source;
    private FakeConfigServer target;
    private Include include = Include.parse("configs,namespaces");
    private String origin = "old";
    private boolean leaveBehind;
    private boolean dryRun;
    private Runnable afterPlanning = () -> {};

    private record Run(Optional<String> refusal, ConfigReport report) {}

    @BeforeEach
    void startServers() throws IOException {
        source = new FakeConfigServer("1.4.6");
        target = new FakeConfigServer("2.5.1");
        source.put(new Namespace("dev", "开发", "for tests"));
        source.put(new Config(APP, "名: 1\r\n", "yaml", "说明", "b,a", "shop", Config.Details.NONE));
        source.put(new Beta(APP, "名: 2\r\n", "127.0.0.2", "shop"));
        source.put(Config.of(DB, "url=a+b&c=100%"));
    }

    @AfterEach
    void stopServers() {
        source.close();
        target.close();
    }

    private Run run(OnConflict onConflict) throws IOException {
        try (ConfigServer from = source.connect();
                ConfigServer to = target.connect();
                ConfigMigration migration =
                        ConfigMigration.prepare(
                                from,
                                to,
                                new ConfigMigration.Settings(
                                        origin, include, onConflict, leaveBehind, 0, dryRun),
                                Progress.SILENT)) {
            afterPlanning.run();
            if (migration.refusal().isEmpty() && !dryRun) {
                migration.carryConfigs(() -> {});
            }
            return new Run(migration.refusal(), migration.report());
        }
    }

    private void assertTargetEqualsSource() {
        assertThat(target.configs).isEqualTo(source.configs);
        assertThat(target.betas).isEqualTo(source.betas);
        assertThat(target.namespaces).isEqualTo(source.namespaces);
    }

    @Test
    void carriesEverythingOnceAndKeepsWhatOnlyTheTargetHas() throws IOException {
        assertThat(run(OnConflict.REFUSE).report().written()).isEqualTo(4);
        assertTargetEqualsSource();

        target.put(Config.of(new ConfigKey("", "G", "own"), "x"));
        ConfigReport second = run(OnConflict.REFUSE).report();
        assertThat(second.planned()).isZero();
        assertThat(second.kept()).isEqualTo(1);
        assertThat(target.writes()).isEqualTo(4);
    }

    @Test
    void aRunThatStoppedAfterAnyWriteIsCompletedWithoutConflicts() throws IOException {
        for (int writes = 0; writes < 4; writes++) {
            target.close();
            target = new FakeConfigServer("2.5.1");
            target.writesLeft = writes;
            assertThat(run(OnConflict.REFUSE).report().differences().count()).isEqualTo(4 - writes);

            target.writesLeft = Integer.MAX_VALUE;
            assertThat(run(OnConflict.REFUSE).refusal()).isEmpty();
            assertTargetEqualsSource();
            assertThat(target.writes()).isEqualTo(4);
        }
    }

    @Test
    void editsDeletesAndStoppedBetasAtTheTargetAreUndoneOnlyWhenAsked() throws IOException {
        run(OnConflict.REFUSE);
        target.put(Config.of(APP, "newer"));
        target.betas.remove(APP);
        target.configs.remove(DB);
        Config added = Config.of(new ConfigKey("", "G", "added"), "x");
        source.put(added);

        Run refused = run(OnConflict.REFUSE);
        assertThat(refused.refusal().orElseThrow()).contains("--keep-target", "--overwrite");
        assertThat(refused.report().conflicts().first())
                .satisfiesExactly(
                        beta -> assertThat(beta).contains("beta " + APP, "stopped"),
                        edited -> assertThat(edited).contains("config " + APP, "content"),
                        deleted -> assertThat(deleted).contains("config " + DB, "deleted"));

        run(OnConflict.KEEP_TARGET);
        assertThat(target.configs.values()).containsExactly(Config.of(APP, "newer"), added);
        assertThat(target.betas).isEmpty();

        run(OnConflict.OVERWRITE);
        assertTargetEqualsSource();
    }

    @Test
    void aLaterRunFromTheSameSourceUpdatesWhatNobodyElseHasWritten() throws IOException {
        run(OnConflict.REFUSE);
        source.put(Config.of(DB, "second"));
        assertThat(run(OnConflict.REFUSE).report().written()).isEqualTo(1);
        assertTargetEqualsSource();

        source.put(Config.of(DB, "third"));
        origin = "another";
        assertThat(run(OnConflict.REFUSE).refusal()).isPresent();

        origin = "old";
        afterPlanning = () -> target.put(Config.of(DB, "newer"));
        assertThat(run(OnConflict.REFUSE).report().failures().count()).isEqualTo(1);
        assertThat(target.configs.get(DB).content()).isEqualTo("newer");
    }

    @Test
    void aConfigThatIsPublishedAfterThePlanIsKept() throws IOException {
        afterPlanning = () -> target.put(Config.of(DB, "newer"));
        ConfigReport report = run(OnConflict.REFUSE).report();
        assertThat(target.configs.get(DB).content()).isEqualTo("newer");
        assertThat(report.failures().first()).singleElement().asString().contains("meanwhile");
        assertThat(report.differences().count()).isEqualTo(1);
    }

    @Test
    void aNamespaceThatIsNamedLikeItsIdGetsItsName() throws IOException {
        target.put(new Namespace("dev", "dev", ""));
        assertThat(run(OnConflict.REFUSE).refusal()).isEmpty();
        assertTargetEqualsSource();
    }

    @Test
    void whatTheTargetCannotHoldIsListedBeforeTheFirstWrite() throws IOException {
        source.put(Config.of(new ConfigKey("public", "DEFAULT_GROUP", "app.yaml"), "stray"));
        source.put(Config.of(new ConfigKey("", "G", "blank"), " "));
        source.put(Config.of(new ConfigKey("", "G", "huge"), "x".repeat(2 << 20)));
        source.put(new Beta(DB, "for nobody", "", ""));
        source.put(new Namespace("r-and-d", "R&D", ""));
        Config large = Config.of(new ConfigKey("", "G", "large"), "配".repeat(350_000));
        source.put(large);

        Run refused = run(OnConflict.OVERWRITE);
        assertThat(refused.refusal().orElseThrow()).contains("cannot hold 5", "--leave-behind");
        assertThat(String.join("\n", refused.report().lost().first()))
                .contains("namespace r-and-d", "beta " + DB, "G/blank", "max-http-form-post-size")
                .contains("config public/DEFAULT_GROUP/app.yaml: the source keeps");
        assertThat(target.writes()).isZero();

        leaveBehind = true;
        assertThat(run(OnConflict.REFUSE).report().differences().count()).isZero();
        assertThat(target.configs.values())
                .containsExactlyInAnyOrder(source.configs.get(APP), source.configs.get(DB), large);
    }

    @Test
    void anUnknownTypeIsListedAndTheContentCarried() throws IOException {
        source.put(Config.of(DB, "a: 1").withType("yml"));
        for (int run = 0; run < 2; run++) {
            Run ended = run(OnConflict.REFUSE);
            assertThat(ended.refusal()).isEmpty();
            assertThat(ended.report().lost().first()).singleElement().asString().contains("'yml'");
            assertThat(target.configs.get(DB)).isEqualTo(Config.of(DB, "a: 1"));
        }
    }

    @Test
    void aContentThatTheTargetCutsIsFoundByReadingBack() throws IOException {
        target.stored = content -> content.replace("100%", "");
        assertThat(run(OnConflict.REFUSE).report().differences().first())
                .singleElement()
                .extracting(ItemDifference::item, ItemDifference::field)
                .containsExactly("config " + DB, "md5");
    }

    private void addManyConfigs() {
        for (int i = 0; i < 40; i++) {
            source.put(Config.of(new ConfigKey("", "G", "many-" + i), "x"));
        }
    }

    @Test
    void aRowThatSlipsBetweenTwoPagesIsStillRead() throws IOException {
        addManyConfigs();
        // the count stays the same, and the first row of the second page moves to the first
        source.beforePage =
                offset -> {
                    if (offset > 0 && source.configs.remove(DB) != null) {
                        source.put(Config.of(new ConfigKey("", "G", "late"), "x"));
                    }
                };
        run(OnConflict.REFUSE);
        assertTargetEqualsSource();
    }

    @Test
    void aSourceThatNeverListsTheSameTwiceIsRefused() {
        addManyConfigs();
        AtomicInteger next = new AtomicInteger();
        source.beforePage =
                offset ->
                        source.put(
                                Config.of(
                                        new ConfigKey("", "G", "n" + next.incrementAndGet()), "x"));
        assertThatThrownBy(() -> run(OnConflict.REFUSE))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("--from-db");
        assertThat(target.writes()).isZero();
    }

    @Test
    void usersWithoutADatabaseAreRefusedByNameAndNotedUnderAll() throws IOException {
        include = Include.parse("configs,users");
        assertThatThrownBy(() -> run(OnConflict.REFUSE))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("--to-db");

        include = Include.parse("all");
        assertThat(run(OnConflict.REFUSE).report().notes())
                .anyMatch(note -> note.startsWith("users, roles and permissions are left out"));
        assertTargetEqualsSource();
    }

    @Test
    void aCipherConfigOrBetaIsWrittenOnlyWhereTheTargetEncryptsIt() throws IOException {
        Config aes = Config.of(new ConfigKey("dev", "G", "cipher-aes-db"), "hunter2");
        Beta sm4 = new Beta(new ConfigKey("", "G", "cipher-sm4-db"), "hunter3", "127.0.0.2", "");
        source.put(aes);
        source.put(Config.of(sm4.key(), "hunter4"));
        source.put(sm4);

        Run refused = run(OnConflict.REFUSE);
        assertThat(refused.refusal().orElseThrow()).contains("cannot hold 3", "--leave-behind");
        assertThat(refused.report().lost().first())
                .allSatisfy(line -> assertThat(line).contains("plain text", "encryption plugin"));
        assertThat(target.configs).isEmpty();

        target.algorithms.add("aes");
        leaveBehind = true;
        run(OnConflict.REFUSE);
        assertThat(target.configs).containsOnlyKeys(APP, DB, aes.key());
        assertThat(target.betas).containsOnlyKeys(APP);

        target.algorithms.add("sm4");
        run(OnConflict.REFUSE);
        assertTargetEqualsSource();
    }

    @Test
    void aDryRunWritesNoProbeAndSaysSo() throws IOException {
        source.put(Config.of(new ConfigKey("", "G", "cipher-aes-db"), "hunter2"));
        dryRun = true;

        assertThat(run(OnConflict.REFUSE).report().notes())
                .anyMatch(note -> note.contains("cannot test"));
        assertThat(target.writes()).isZero();
    }
}
