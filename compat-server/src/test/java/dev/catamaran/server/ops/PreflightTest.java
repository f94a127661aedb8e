package dev.catamaran.server.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberEvidence.Sightings;
import dev.catamaran.judgement.MemberEvidence.Source;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.MemberInfo.Kind;
import dev.catamaran.server.member.MemberInfo.Reach;
import dev.catamaran.server.member.MemberInfo.Said;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.member.identity.PeerRefusals;
import dev.catamaran.server.member.report.ConfigGroup;
import dev.catamaran.server.naming.HandOverCheck;
import dev.catamaran.server.settings.IdentityKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class PreflightTest {

    private static final ConfigGroup NONE = new ConfigGroup(new TreeMap<>());

    private static final Reach DOWN = new Reach(Optional.of(false), 1, true);

    @Test
    void saysNothingWhereNoServerForgets() {
        assertThat(checks(ours("a"), real("b", "1.4.2", Reach.GOOD))).isEmpty();
        assertThat(checks(ours("a"), real("b", "2.2.3", DOWN))).isEmpty();
        assertThat(checks(ours("a"), MemberInfo.unknown("b", DOWN))).isEmpty();
    }

    @Test
    void remindsOfTheNextStartOfEachThatDoes() {
        assertThat(checks(ours("a"), real("b", "2.0.4", Reach.GOOD), real("c", "2.1.2", DOWN)))
                .contains("real-restart-needs-everybody b", "real-restart-needs-everybody c");
    }

    @Test
    void warnsOfARestartWhileAMemberIsDown() {
        assertThat(checks(ours("a"), real("b", "2.0.4", Reach.GOOD), real("c", "2.0.4", DOWN)))
                .contains("real-restart-while-a-member-is-down c");
    }

    @Test
    void warnsOfAMemberThatIsListedAndWasNeverHeard() {
        assertThat(
                        checks(
                                ours("a"),
                                real("b", "2.0.4", Reach.GOOD),
                                MemberInfo.unknown("d", Reach.NEVER)))
                .contains("listed-before-it-listens d");
    }

    @Test
    void aServerThatSendsNoIdentityIsNoFinding() {
        assertThat(checks(true, ours("a"), real("b", "1.3.2", Reach.GOOD))).isEmpty();
    }

    @Test
    void namesARefusedPeerWithThePathAndTheRemedy() {
        PeerRefusals refusals = new PeerRefusals(() -> List.of("127.0.0.2:8848"), () -> 0);
        refusals.add("127.0.0.2", "/nacos/v1/ns/instance", "no login", "correct the secret");

        assertThat(preflight(true, TreeMap::new, NONE, ours("a")).withRefusals(refusals).findings())
                .singleElement()
                .satisfies(
                        finding -> {
                            assertThat(finding.check()).isEqualTo("peer-refused");
                            assertThat(finding.member()).isEqualTo("127.0.0.2:8848");
                            assertThat(finding.evidence()).contains("/nacos/v1/ns/instance");
                            assertThat(finding.advice()).isEqualTo("correct the secret");
                        });
    }

    @Test
    void membersThatWereToldOtherPoliciesAreNamed() {
        TreeMap<String, String> others = new TreeMap<>(Map.of("b", "auto/operator"));

        assertThat(preflight(false, () -> others, NONE, ours("a")).findings())
                .singleElement()
                .satisfies(
                        finding -> {
                            assertThat(finding.check()).isEqualTo("policies-differ");
                            assertThat(finding.member()).isEqualTo("b");
                            assertThat(finding.evidence()).contains("auto/operator");
                        });
    }

    @Test
    void membersThatGoByAnotherListAreNamed() {
        TreeMap<String, List<String>> others =
                new TreeMap<>(Map.of("b", List.of("b:8848", "localhost:8848")));
        Preflight preflight =
                new Preflight(
                        new Fixed(List.of(ours("127.0.0.1:8848"))),
                        IdentityKind.NONE,
                        TreeMap::new,
                        () -> others,
                        () -> NONE,
                        () -> HandOverCheck.Conflicts.NONE);

        assertThat(preflight.findings())
                .singleElement()
                .satisfies(
                        finding -> {
                            assertThat(finding.check()).isEqualTo("lists-differ");
                            assertThat(finding.member()).isEqualTo("b");
                            assertThat(finding.evidence())
                                    .contains("[b:8848, localhost:8848]", "are one member");
                        });
    }

    @Test
    void namesTheServersThatKeepConfigurationsThemselves() {
        SortedMap<String, List<String>> voters = new TreeMap<>(Map.of("b", List.of("a:1", "b:1")));

        assertThat(
                        preflight(
                                        false,
                                        TreeMap::new,
                                        new ConfigGroup(voters),
                                        ours("a"),
                                        real("b", "2.4.3", Reach.GOOD))
                                .findings())
                .singleElement()
                .satisfies(
                        finding -> {
                            assertThat(finding.check()).isEqualTo("embedded-storage");
                            assertThat(finding.member()).isEqualTo("b");
                            assertThat(finding.advice()).contains("external database");
                        });
    }

    private static Preflight preflight(
            boolean identity,
            Supplier<SortedMap<String, String>> policies,
            ConfigGroup group,
            MemberInfo... members) {
        return new Preflight(
                new Fixed(List.of(members)),
                identity ? IdentityKind.OWN : IdentityKind.NONE,
                policies,
                TreeMap::new,
                () -> group,
                () -> HandOverCheck.Conflicts.NONE);
    }

    private static List<String> checks(MemberInfo... members) {
        return checks(false, members);
    }

    private static List<String> checks(boolean identity, MemberInfo... members) {
        return preflight(identity, TreeMap::new, NONE, members).findings().stream()
                .map(finding -> finding.check() + " " + finding.member())
                .toList();
    }

    private static MemberInfo ours(String address) {
        return info(address, Kind.CATAMARAN, "2.1.2", Reach.GOOD);
    }

    private static MemberInfo real(String address, String version, Reach reach) {
        return info(address, Kind.REAL, version, reach);
    }

    private static MemberInfo info(String address, Kind kind, String version, Reach reach) {
        Said said =
                new Said(
                        Source.REPORT,
                        0,
                        version.isEmpty() ? Optional.empty() : Optional.of(version),
                        Optional.empty(),
                        Optional.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        LegacyNeighbour.UNKNOWN,
                        new TreeMap<>(),
                        Belonging.UNTOLD);
        return new MemberInfo(address, false, kind, Optional.of(said), reach, Sightings.NONE);
    }

    private record Fixed(List<MemberInfo> members) implements MemberDirectory {
        @Override
        public String self() {
            return "a";
        }

        @Override
        public List<String> addresses() {
            return members.stream().map(MemberInfo::address).toList();
        }

        @Override
        public List<String> planned() {
            return members.stream().map(MemberInfo::address).toList();
        }
    }
}
