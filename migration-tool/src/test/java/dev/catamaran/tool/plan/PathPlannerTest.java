package dev.catamaran.tool.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.plan.Way.Kind;
import dev.catamaran.tool.plan.Way.Stop;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PathPlannerTest {

    /** One of each line that differs in something that counts here. */
    private static final List<String> VERSIONS =
            List.of(
                    "1.0.0", "1.1.4", "1.3.1", "1.3.2", "1.4.0", "1.4.2", "1.4.4", "1.4.8", "2.0.0",
                    "2.0.3", "2.0.4", "2.1.2", "2.2.0", "2.2.0.1", "2.2.1", "2.2.3", "2.3.0",
                    "2.3.1", "2.3.2", "2.4.1", "2.5.1", "3.0.3", "3.1.0", "3.3.0");

    @Test
    void goesFrom14ThroughTheLastReleaseThatWritesBothModels() {
        Way rolling = way(situation("1.4.2", "2.5.1"), Kind.ROLLING);

        assertThat(rolling.hops())
                .extracting(Hop::title)
                .containsExactly(
                        "roll 1.4.2 to 2.0.4",
                        "close the double write",
                        "roll 2.0.4 to 2.2.3",
                        "roll 2.2.3 to 2.5.1");
        assertThat(rolling.hops())
                .extracting(Hop::noWayBack)
                .containsExactly(false, true, true, true);
        assertThat(rolling.risks().get(0)).contains("5 of 577");
    }

    @Test
    void closesTheDirectJumpOver22AndSaysWhereTheRecordsAreIfItHappened() {
        Way direct = way(situation("1.4.1", "2.2.2"), Kind.DIRECT);

        assertThat(ids(direct)).containsExactly("jump-over-2.2");
        assertThat(direct.stops().get(0).instead()).contains("migrate --from HOME");
        assertThat(PathPlanner.plan(situation("1.4.1", "2.0.4")))
                .extracting(Way::kind)
                .doesNotContain(Kind.DIRECT);
        assertThat(PathPlanner.plan(situation("2.0.3", "2.2.2"))).hasSize(2);
    }

    @Test
    void goesTo21Through204AndNamesTheSwitchThatTheDirectWayNeeds() {
        Situation s = situation("1.4.2", "2.1.2");

        assertThat(way(s, Kind.ROLLING).hops())
                .extracting(Hop::title)
                .containsExactly(
                        "roll 1.4.2 to 2.0.4", "close the double write", "roll 2.0.4 to 2.1.2");
        assertThat(way(s, Kind.DIRECT).stops())
                .singleElement()
                .extracting(Stop::what)
                .asString()
                .contains("nacos.core.support.upgrade.from.1x");
    }

    @Test
    void closesTheDoubleWriteBeforeAClusterLeaves20Or21() {
        for (String from : List.of("2.0.1", "2.0.4", "2.1.2")) {
            Hop first = way(situation(from, "2.2.3"), Kind.ROLLING).hops().get(0);

            assertThat(first.title()).as(from).isEqualTo("close the double write");
            assertThat(first.checks()).anyMatch(check -> check.contains("upgraded=true"));
        }
        assertThat(way(situation("2.0.3", "2.0.4"), Kind.ROLLING).hops()).hasSize(1);
        assertThat(way(situation("1.4.2", "2.0.3"), Kind.ROLLING).hops()).hasSize(2);
    }

    @Test
    void anInexactVersionGetsTheStopsOfEveryReleaseThatItMayMean() {
        for (String from : List.of("1.4.x", "1.4", "v1.4.*", "1.x", "1", "１。４")) {
            assertThat(way(typed(from, "2.0.4"), Kind.ROLLING).stops())
                    .as(from)
                    .singleElement()
                    .extracting(Stop::what)
                    .asString()
                    .startsWith("from 1.4.4 to 1.4.8, to 2.0.4: ");
        }
        assertThat(ids(way(typed("1.4.2", "2.x"), Kind.DIRECT)))
                .containsExactly("upgrade-switch-off", "jump-over-2.2");
        assertThat(way(typed("2.2.x", "2.2.3"), Kind.ROLLING).isOpen()).isTrue();
        assertThat(ids(way(typed("2.3", "2.3.0"), Kind.ROLLING))).contains("rocksdb-downgrade");
        assertThat(ids(way(typed("1.5", "2.5"), Kind.PARALLEL))).containsExactly("unknown-version");
        assertThat(typed("2.4.3", "2.5").to()).isEqualTo(v("2.5.5"));
    }

    @Test
    void readsVersionsAsTypedAndAsHomesTellThem() {
        for (String wrong :
                List.of("2.03", "2.0.03", "02.1.0", "1.4.", "1.4.y", "1.x.2", "latest", "")) {
            assertThat(VersionRange.parse(wrong)).as(wrong).isEmpty();
        }
        assertThat(VersionRange.parse("Nacos V2.2.0.1 ").orElseThrow().releases())
                .containsExactly(v("2.2.0.1"));
        assertThat(VersionRange.ofHome("2.3.1 to 2.5").orElseThrow().span())
                .isEqualTo("2.3.1 to 2.5.5");
        assertThat(VersionRange.ofHome("1.0 to 1.3, or older").orElseThrow().span())
                .isEqualTo("1.0.0 to 1.3.2");
        assertThat(VersionRange.ofHome("3.0 or later").orElseThrow().releases())
                .contains(v("3.0.0"), v("3.1.0"));
    }

    @Test
    void namesTheLimitsOf23AndWhat30NeedsToStart() {
        assertThat(PathText.of(situation("2.2.3", "2.3.0")))
                .contains("1,024", "nacos.core.param.check.enabled");
        assertThat(checksOf(way(situation("2.5.1", "3.0.3"), Kind.ROLLING), "roll 2.5.1 to 3.0.3"))
                .anyMatch(check -> check.contains("Java 17"))
                .anyMatch(check -> check.contains("even with nacos.core.auth.enabled=false"));
    }

    @Test
    void leavesOutAChangeThatTheTargetHasSuperseded() {
        assertThat(PathText.of(situation("2.5.5", "3.1.1"))).contains("(410)");
        assertThat(PathText.of(situation("2.5.5", "3.2.2")))
                .contains("nacos-api-legacy-adapter")
                .doesNotContain("(410)");
    }

    @Test
    void takesTwoSnapshotsWithJsonAndAToken() {
        for (String from : List.of("2.5.1", "3.0.1")) {
            assertThat(byHand(from, "3.1.0").hops().get(0).commands().get(0))
                    .contains("twice", "application/json", "Bearer $TOKEN");
        }
    }

    @Test
    void carriesEverythingAndUndoesNoNewerWriteOnceClientsHaveMoved() {
        List<Hop> hops = way(situation("3.0.1", "3.1.0"), Kind.PARALLEL).hops();

        assertThat(hops.get(1).commands()).allMatch(command -> command.contains("--include all"));
        assertThat(hops.get(2).commands())
                .filteredOn(command -> command.startsWith("catamaran migrate"))
                .singleElement()
                .asString()
                .contains("--keep-target");
    }

    @Test
    void extendsTheDatabaseByACommandAtEachHopThatNeedsIt() {
        assertThat(byHand("2.0.4", "3.1.0").hops())
                .flatExtracting(Hop::commands)
                .filteredOn(command -> command.startsWith("catamaran schema apply"))
                .extracting(command -> command.replaceAll(" +#.*", ""))
                .containsExactly(
                        "catamaran schema apply --home HOME --to 2.2.3",
                        "catamaran schema apply --home HOME --to 2.5.5");
        assertThat(way(situation("1.4.2", "2.5.1"), Kind.PARALLEL).hops().get(0).commands().get(0))
                .contains("schema apply --url JDBC_URL --to 2.5.1 --create");
    }

    @Test
    void movesTheClientsOverABridgeWhereOneCanRun() {
        assertThat(PathText.of(situation("1.4.6", "2.5.1")))
                .containsSubsequence("bridge run", "bridge report", "bridge finish");
        assertThat(PathText.of(situation("2.5.1", "1.4.8"))).doesNotContain("catamaran bridge");
        assertThat(PathText.of(situation("3.0.3", "3.1.0"))).doesNotContain("catamaran bridge");
    }

    @Test
    void offersTheWayThroughCatamaranWhereTheDriverCanTakeIt() {
        Way staged = way(situation("1.4.6", "3.0.3"), Kind.STAGED);

        assertThat(staged.hops())
                .extracting(hop -> hop.to().text())
                .containsExactly("1.4.6", "2.5.5", "3.0.3");
        assertThat(staged.hops().get(0).noWayBack()).isFalse();
        assertThat(staged.hops().get(1).noWayBack()).isTrue();
        assertThat(PathText.of(situation("1.4.6", "2.5.1")))
                .containsSubsequence(
                        "Staged: ", "(advised)", "catamaran upgrade init", "Rolling: ");
        assertThat(ids(way(typed("1.4.x", "2.5"), Kind.STAGED))).containsExactly("staged-source");
        assertThat(ids(way(situation("1.4.6", "2.2.3"), Kind.STAGED)))
                .containsExactly("staged-target");
        assertThat(
                        ids(
                                way(
                                        new Situation(
                                                v("1.4.6"),
                                                v("2.5.1"),
                                                2,
                                                Storage.EMBEDDED,
                                                OptionalLong.empty()),
                                        Kind.STAGED)))
                .containsExactly("too-few-nodes", "embedded-storage");
    }

    @Test
    void knowsThatLate14WritesANewerRocksDbThanEvery20Reads() {
        assertThat(ids(way(situation("1.4.6", "2.0.4"), Kind.ROLLING)))
                .containsExactly("rocksdb-downgrade");
        assertThat(ids(way(situation("1.4.4", "2.5.1"), Kind.ROLLING)))
                .containsExactly("rocksdb-downgrade");
        assertThat(way(situation("1.4.3", "2.0.4"), Kind.ROLLING).isOpen()).isTrue();
        assertThat(ids(way(situation("2.3.0", "2.2.0"), Kind.ROLLING)))
                .containsExactly("rocksdb-downgrade");
    }

    @Test
    void advisesTheWayThatRisksNoRecords() {
        assertThat(advised("1.4.2", "2.5.1")).isEqualTo(Kind.STAGED);
        assertThat(advised("1.1.4", "2.5.1")).isEqualTo(Kind.PARALLEL);
        assertThat(advised("2.2.3", "2.5.1")).isEqualTo(Kind.ROLLING);
        assertThat(advised("1.1.4", "1.4.2")).isEqualTo(Kind.ROLLING);
        assertThat(PathPlanner.advised(situation("2.5.1", "2.5.1"))).isEmpty();
    }

    @Test
    void advisesNoRollDownThatNobodyMeasured() {
        for (List<String> down :
                List.of(
                        List.of("3.0.1", "2.5.1"),
                        List.of("2.4.3", "2.4.1"),
                        List.of("1.4.2", "1.3.0"))) {
            Situation s = situation(down.get(0), down.get(1));

            assertThat(ids(way(s, Kind.ROLLING))).as(s + "").contains("downgrade-not-measured");
            assertThat(advised(down.get(0), down.get(1))).isEqualTo(Kind.PARALLEL);
        }
    }

    @Test
    void plansNothingWithVersionsOfWhichNothingIsKnown() {
        for (List<String> strange :
                List.of(
                        List.of("9.9.9", "10.0.0"),
                        List.of("0.8.0", "2.5.0"),
                        List.of("2.5.1", "3.4.0"),
                        List.of("1.4.2", "2.6.0"))) {
            Situation s = situation(strange.get(0), strange.get(1));

            assertThat(ids(way(s, Kind.ROLLING))).contains("unknown-version");
            assertThat(ids(way(s, Kind.PARALLEL))).contains("unknown-version");
            assertThat(PathPlanner.advised(s)).isEmpty();
        }
    }

    @Test
    void everyCommandOfOursIsOneThatCanBeRun() {
        Way rolling = byHand("2.5.1", "3.0.3");

        List<String> commands = rolling.hops().get(0).commands();
        assertThat(commands.get(0)).contains("doSnapshot").contains("/v1/core/ops/raft");
        assertThat(commands.get(1)).startsWith("catamaran backup HOME --to STORE");
        assertThat(byHand("3.0.1", "3.1.0").hops().get(0).commands().get(0))
                .contains("/nacos/v3/admin/core/ops/raft");
    }

    @Test
    void closesTheRollOfEmbeddedStorageOutOf1x() {
        Situation embedded =
                new Situation(v("1.4.2"), v("2.2.3"), 3, Storage.EMBEDDED, OptionalLong.empty());

        assertThat(ids(way(embedded, Kind.ROLLING))).containsExactly("embedded-storage");
        assertThat(way(embedded, Kind.ROLLING).stops().get(0).instead())
                .contains("catamaran schema import-derby");
        assertThat(way(situation("1.4.2", "2.2.3"), Kind.ROLLING).risks())
                .anyMatch(risk -> risk.contains("--storage"));
    }

    @Test
    void saysAtEachHopWhatItsReleasesChanged() {
        Way rolling = byHand("2.0.4", "3.0.3");

        assertThat(checksOf(rolling, "roll 2.0.4 to 2.2.3"))
                .anyMatch(check -> check.contains("encrypted_data_key"))
                .anyMatch(check -> check.contains("token.secret.key"));
        assertThat(checksOf(rolling, "roll 2.2.3 to 2.5.5"))
                .anyMatch(check -> check.contains("config_info_gray"));
        assertThat(checksOf(rolling, "roll 2.5.5 to 3.0.3"))
                .anyMatch(check -> check.contains("8080"))
                .noneMatch(check -> check.contains("config_info_gray"));
    }

    @Test
    void readsALiveMemberWhereFilesDoNotHoldTheRecords() {
        Way parallel = way(situation("1.3.2", "2.5.5"), Kind.PARALLEL);

        assertThat(parallel.hops().get(1).commands())
                .noneMatch(command -> command.contains("--from HOME"));
    }

    @Test
    void estimatesTheCopyFromTheRateThatARealServerTook() {
        Situation large =
                new Situation(v("1.4.2"), v("2.1.2"), 3, Storage.EXTERNAL, OptionalLong.of(6_860));

        assertThat(way(large, Kind.PARALLEL).hops().get(1).seconds()).isEqualTo(100);
    }

    @Test
    @Tag("full")
    void noPlanEverReadsALogWithAnOlderRocksDbOrJumpsOver22() {
        for (String from : VERSIONS) {
            for (String to : VERSIONS) {
                Situation situation = situation(from, to);
                Way rolling = way(situation, Kind.ROLLING);
                assertThat(rolling.isOpen())
                        .as(from + " " + to)
                        .isEqualTo(!rolling.hops().isEmpty());
                List<MemberVersion> passed = new ArrayList<>(List.of(situation.from()));
                for (Hop hop : rolling.hops()) {
                    String where = from + " " + to + " at " + hop.title();
                    boolean closing = hop.from().equals(hop.to());
                    assertThat(closing || hop.from().equals(passed.get(passed.size() - 1)))
                            .as(where)
                            .isTrue();
                    passed.add(hop.to());
                    assertThat(rank(hop.to()))
                            .as(where)
                            .isGreaterThanOrEqualTo(
                                    hop.to().below2() && rank(hop.to()) == 0
                                            ? 0
                                            : rank(hop.from()));
                    assertThat(hop.from().below2() && !Trait.READS_1X_STORE.test(hop.to()))
                            .as(where)
                            .isFalse();
                }
                if (rolling.isOpen()) {
                    assertThat(passed.get(passed.size() - 1))
                            .as(from + " " + to)
                            .isEqualTo(situation.to());
                }
                assertThat(PathPlanner.plan(situation)).isEqualTo(PathPlanner.plan(situation));
                assertThat(PathText.of(situation)).doesNotContain("null");
                assertThat(PathJson.of(situation)).contains("\"ways\"");
            }
        }
    }

    private static int rank(MemberVersion version) {
        return NacosReleases.rocksDb(version)
                .map(rocks -> Integer.parseInt(rocks.text().substring(0, 1)))
                .orElse(0);
    }

    private static List<String> checksOf(Way way, String title) {
        return way.hops().stream()
                .filter(hop -> hop.title().equals(title))
                .findFirst()
                .orElseThrow()
                .checks();
    }

    private static Kind advised(String from, String to) {
        return PathPlanner.advised(situation(from, to)).orElseThrow().kind();
    }

    private static List<String> ids(Way way) {
        return way.stops().stream().map(Stop::id).toList();
    }

    private static Way way(Situation situation, Kind kind) {
        return PathPlanner.plan(situation).stream()
                .filter(way -> way.kind() == kind)
                .findFirst()
                .orElseThrow();
    }

    private static Situation situation(String from, String to) {
        return new Situation(v(from), v(to), 3, Storage.UNKNOWN, OptionalLong.empty());
    }

    private static Situation typed(String from, String to) {
        return new Situation(
                VersionRange.parse(from).orElseThrow(),
                VersionRange.parse(to).orElseThrow(),
                3,
                false,
                Storage.UNKNOWN,
                OptionalLong.empty());
    }

    private static MemberVersion v(String text) {
        return MemberVersion.parse(text).orElseThrow();
    }

    /** The driver refuses a cluster of two. */
    private static Way byHand(String from, String to) {
        return way(
                new Situation(v(from), v(to), 2, Storage.UNKNOWN, OptionalLong.empty()),
                Kind.ROLLING);
    }
}
