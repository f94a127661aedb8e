package dev.catamaran.tool.migrate;

import static dev.catamaran.tool.records.SomeRecords.at;
import static dev.catamaran.tool.records.SomeRecords.service;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.tool.config.OnConflict;
import dev.catamaran.tool.job.ClaimAttempt;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.JournalPlace;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.FakeNacos;
import dev.catamaran.tool.live.FakeNacos.Kind;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.nacos.Interface;
import dev.catamaran.tool.migrate.MigrationReport.Verdict;
import dev.catamaran.tool.records.SomeRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a migration finds out before its first write, and the meaning that it carries. */
@Tag("slow")
class MigrationPreflightTest {

    private static final ServiceEntry DB = service("public", "db", 1, 2);
    private static final ServiceEntry OTHER = service("public", "other", 3);
    private static final ServiceEntry WEB = SomeRecords.ephemeral("web", 0.5f);

    private Journal journal;
    private FakeNacos source;
    private FakeNacos target;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        journal = Journal.open(JournalPlace.file(folder.resolve("journal")));
        source = new FakeNacos(Kind.V1_CATALOG);
        target = new FakeNacos(Kind.V2);
    }

    @AfterEach
    void stop() throws IOException {
        source.close();
        target.close();
        journal.close();
    }

    static Stream<Arguments> beyondTheLimits() {
        ServiceEntry one = service("public", "s");
        return Stream.of(
                Arguments.of(service("a.b", "s", 1), "a.b##G@@s"),
                Arguments.of(service("n".repeat(65), "s", 1), "at most 64"),
                Arguments.of(
                        one.withInstance(
                                instance(at(one.key(), 1), 1, Map.of("k", "v".repeat(1024)))),
                        "1,025 characters, and the target takes 1,024"),
                Arguments.of(
                        one.withService(
                                one.service()
                                        .withMetadata(
                                                new TreeMap<>(Map.of("k", "v".repeat(1024))))),
                        "1,024"),
                Arguments.of(
                        one.withInstance(
                                instance(
                                        new InstanceKey(one.key(), "127.0.0.9", 1, "a_b"),
                                        1,
                                        Map.of())),
                        "clusters named"));
    }

    @ParameterizedTest
    @MethodSource("beyondTheLimits")
    void findsTheLimitsOf23BeforeTheFirstWrite(ServiceEntry beyond, String limit)
            throws IOException {
        source.holding(SomeRecords.of(beyond, DB));

        assertRefused(limit);
        assertThat(run(settings(OnConflict.REFUSE, true)).verdict()).isEqualTo(Verdict.DONE);
        assertThat(held(DB).instances()).hasSize(2);
    }

    @Test
    void carriesLongMetadataTo22() throws IOException {
        target.ofVersion("2.2.3");
        source.holding(
                SomeRecords.of(
                        DB.withInstance(
                                instance(at(DB.key(), 1), 1, Map.of("k", "v".repeat(2000))))));

        migrate(OnConflict.REFUSE);
    }

    @Test
    void createsAnEphemeralServiceAsEphemeral() throws IOException {
        source.holding(SomeRecords.of(WEB));

        migrate(OnConflict.REFUSE);

        assertThat(held(WEB).service().ephemeral()).isTrue();
        assertThat(held(WEB).service().protectThreshold()).isEqualTo(0.5f);
    }

    @Test
    void leavesAnEphemeralServiceOutBefore22AndSaysSo() throws IOException {
        target.ofVersion("2.0.4");
        source.holding(SomeRecords.of(WEB, DB));

        assertThat(migrate(OnConflict.REFUSE).lost()).singleElement().asString().contains("web");
        assertThat(target.held().table().entries()).containsOnlyKeys(DB.key());
    }

    @Test
    void refusesPersistentInstancesForAServiceThatIsEphemeralAtTheTarget() throws IOException {
        source.holding(SomeRecords.of(DB));
        target.holding(SomeRecords.of(SomeRecords.ephemeral("db", 0)));

        assertRefused("ephemeral instances at the target");
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void carriesHealthThatWasSetByHand(Kind kind) throws IOException {
        target.close();
        target = new FakeNacos(kind);
        ServiceEntry unprobed =
                DB.withCluster(
                        new ClusterRecord(
                                new ClusterKey(DB.key(), "DEFAULT"),
                                new HealthChecker.None(),
                                80,
                                true,
                                new TreeMap<>(),
                                LegacyExtras.NONE));
        for (int down : List.of(1, 2)) {
            source.holding(
                    SomeRecords.of(
                            unprobed.withInstance(
                                    instance(at(DB.key(), down), 1, Map.of()).withHealthy(false))));

            migrate(OnConflict.REFUSE);

            assertThat(held(DB).instances().values())
                    .extracting(InstanceRecord::healthy)
                    .containsExactly(down != 1, down != 2);
        }
    }

    static Stream<ServiceEntry> newerAtTheTarget() {
        return Stream.of(DB.withoutInstance(at(DB.key(), 1)), weighted(5));
    }

    @ParameterizedTest
    @MethodSource("newerAtTheTarget")
    void aSecondRunUndoesNewerWritesOnlyWhenAsked(ServiceEntry newer) throws IOException {
        source.holding(SomeRecords.of(DB));
        migrate(OnConflict.REFUSE);
        target.holding(SomeRecords.of(newer));
        source.holding(SomeRecords.of(DB, OTHER));

        assertRefused("--keep-target");

        assertThat(migrate(OnConflict.KEEP_TARGET).warnings())
                .singleElement()
                .asString()
                .contains("db");
        assertThat(held(DB).instances()).isEqualTo(newer.instances());
        assertThat(held(OTHER).instances()).hasSize(1);
        assertRefused("--overwrite");

        migrate(OnConflict.OVERWRITE);
        assertThat(held(DB).instances()).isEqualTo(DB.instances());
    }

    @Test
    void aSecondRunBringsBackNoServiceThatWasEqualAndIsGone() throws IOException {
        source.holding(SomeRecords.of(DB));
        target.holding(SomeRecords.of(DB));
        migrate(OnConflict.REFUSE);
        target.holding(SomeRecords.of());

        assertRefused("1 changed there");
    }

    @Test
    void aSecondRunCarriesChangesOfTheSourceBesideNewInstancesOfTheTarget() throws IOException {
        source.holding(SomeRecords.of(DB));
        migrate(OnConflict.REFUSE);
        target.holding(SomeRecords.of(service("public", "db", 1, 2, 9)));
        source.holding(SomeRecords.of(weighted(5)));

        migrate(OnConflict.REFUSE);

        assertThat(held(DB).instances().values())
                .extracting(InstanceRecord::weight)
                .containsExactly(5.0, 1.0, 1.0);
    }

    @Test
    void aFirstRunKeepsOtherValuesOfTheTargetAndAddsWhatIsMissing() throws IOException {
        source.holding(SomeRecords.of(DB));
        target.holding(SomeRecords.of(weighted(5).withoutInstance(at(DB.key(), 2))));

        assertRefused("1 hold other values");
        migrate(OnConflict.KEEP_TARGET);

        assertThat(held(DB).instances()).isEqualTo(weighted(5).instances());
        assertRefused("1 changed there");
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void putsNoPasswordOrMetadataIntoAUrl(Kind kind) throws IOException {
        target.close();
        target = new FakeNacos(kind);
        source.holding(SomeRecords.rich());

        migrate(OnConflict.REFUSE);

        assertThat(target.requestLines())
                .noneMatch(line -> line.contains("s3cret") || line.contains("owner"));
    }

    private void assertRefused(String why) throws IOException {
        int writes = target.writes();
        MigrationSettings settings = settings(OnConflict.REFUSE, false);
        for (MigrationReport report : List.of(migration(settings).dryRun(), run(settings))) {
            assertThat(report.verdict()).as(report.because()).isEqualTo(Verdict.REFUSED);
            assertThat(report.because()).contains(why);
        }
        assertThat(target.writes()).isEqualTo(writes);
    }

    private MigrationReport migrate(OnConflict onConflict) throws IOException {
        MigrationReport report = run(settings(onConflict, false));
        assertThat(report.verdict()).as(report.toString()).isEqualTo(Verdict.DONE);
        return report;
    }

    private MigrationReport run(MigrationSettings settings) throws IOException {
        String id = journal.create("migrate", "me", "here", JobArguments.of(settings));
        ClaimAttempt.Claimed claimed = (ClaimAttempt.Claimed) journal.claim(id, "test");
        return migration(settings).run(claimed.claim(), journal.job(id).orElseThrow(), List.of());
    }

    private Migration migration(MigrationSettings settings) {
        return new Migration(settings, Progress.SILENT).remembering(journal);
    }

    private MigrationSettings settings(OnConflict onConflict, boolean leaveBehind) {
        Access access = new Access(Credentials.NONE, Set.of(), 2);
        return new MigrationSettings(
                new Source.Live(source.address()),
                target.address(),
                access,
                access,
                Interface.AUTO,
                0,
                false,
                ReconcileLimits.DEFAULT,
                leaveBehind,
                onConflict);
    }

    private ServiceEntry held(ServiceEntry service) {
        return target.held().effective().entry(service.key()).orElseThrow();
    }

    private static ServiceEntry weighted(double weight) {
        return DB.withInstance(instance(at(DB.key(), 1), weight, Map.of()));
    }

    private static InstanceRecord instance(
            InstanceKey key, double weight, Map<String, String> metadata) {
        return InstanceRecord.persistent(key, weight, true, metadata);
    }
}
