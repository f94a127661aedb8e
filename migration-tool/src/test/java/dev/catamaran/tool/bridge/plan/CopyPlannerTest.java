package dev.catamaran.tool.bridge.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.plan.CopyWrite.Action;
import dev.catamaran.tool.bridge.plan.Finding.Kind;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The cases that {@link BridgeSimulationTest} does not model. */
class CopyPlannerTest {

    private static final ServiceKey SERVICE = ServiceKey.of("", "", "orders");
    private static final CopyMarks MARKS = new CopyMarks("old", "new");
    private static final CopyPlanner TO_NEW = new CopyPlanner(MARKS, true, false);
    private static final CopyPlanner TO_OLD = new CopyPlanner(MARKS.reversed(), false, false);
    private static final InstanceRecord A = instance("127.0.0.1", "", true, true, Map.of());
    private static final InstanceRecord B = instance("127.0.0.2", "", true, true, Map.of());
    private static final InstanceRecord STORED = instance("127.0.0.3", "", false, true, Map.of());

    private static InstanceRecord instance(
            String ip,
            String cluster,
            boolean ephemeral,
            boolean enabled,
            Map<String, String> metadata) {
        return new InstanceRecord(
                new InstanceKey(SERVICE, ip, 80, cluster),
                1,
                enabled,
                true,
                ephemeral,
                new TreeMap<>(metadata),
                "",
                LegacyExtras.NONE);
    }

    @Test
    void aCopyHasTheMarksOfNacosSyncAndOnlyTheBridgesTimeouts() {
        InstanceRecord original =
                instance(
                        "127.0.0.1",
                        "",
                        true,
                        true,
                        Map.of("zone", "a", "preserved.heart.beat.interval", "1000"));

        InstanceRecord copy = MARKS.copyOf(original);

        assertThat(copy.metadata())
                .containsEntry("zone", "a")
                .containsEntry("sourceClusterId", "old")
                .containsEntry("destClusterId", "new")
                .containsEntry("syncSource", "NACOS")
                .containsEntry("sync.instance.tag", "old@@0")
                .containsEntry("preserved.ip.delete.timeout", "170000")
                .doesNotContainKey("preserved.heart.beat.interval");
        assertThat(CopyMarks.isEdited(copy)).isFalse();
        assertThat(CopyMarks.stripped(MARKS.copyOf(STORED))).isEqualTo(STORED);
    }

    @Test
    void persistentInstancesGoOnlyToTheNewClusterWhateverTheirHealth() {
        InstanceRecord copy = MARKS.copyOf(STORED);

        assertThat(TO_NEW.settled(List.of(STORED), List.of()).writes())
                .containsExactly(new CopyWrite(Action.REGISTER, copy));
        assertThat(TO_NEW.settled(List.of(STORED.withHealthy(false)), List.of(copy)).writes())
                .isEmpty();
        assertThat(TO_NEW.settled(List.of(STORED), List.of(STORED.withHealthy(false))).writes())
                .isEmpty();
        assertThat(TO_OLD.settled(List.of(STORED), List.of()).writes()).isEmpty();
    }

    @Test
    void anEditedPersistentCopyIsDisabledWithItsOriginal() {
        SortedMap<String, String> metadata = new TreeMap<>(MARKS.copyOf(STORED).metadata());
        metadata.put("canary", "true");
        InstanceRecord edited = STORED.withMetadata(metadata);
        InstanceRecord disabled = instance("127.0.0.3", "", false, false, Map.of());

        assertThat(TO_NEW.settled(List.of(disabled), List.of(edited)).writes())
                .containsExactly(new CopyWrite(Action.DISABLE, edited));
    }

    @Test
    void aServiceOfTwoKindsIsNamedAndLosesNothing() {
        CopyPlan across = TO_NEW.settled(List.of(STORED), List.of(A));
        CopyPlan within = TO_NEW.settled(List.of(STORED, A), List.of(MARKS.copyOf(STORED)));
        CopyPlan fresh = TO_NEW.settled(List.of(STORED, A), List.of());

        assertThat(List.of(across, within, fresh))
                .allMatch(
                        plan -> plan.findings().equals(List.of(new Finding(Kind.MIXED_KINDS, ""))));
        assertThat(across.writes()).isEmpty();
        assertThat(within.writes()).isEmpty();
        assertThat(fresh.writes()).containsExactly(new CopyWrite(Action.REGISTER, MARKS.copyOf(A)));
    }

    @Test
    void anotherToolsCopyIsOverwrittenOnlyOnRequest() {
        InstanceRecord foreign =
                instance("127.0.0.1", "", true, true, Map.of("sourceClusterId", "old"));

        assertThat(TO_NEW.settled(List.of(A), List.of(foreign)).writes()).isEmpty();
        CopyPlanner takingOver = new CopyPlanner(MARKS, true, true);
        assertThat(takingOver.settled(List.of(A), List.of(foreign)).writes())
                .containsExactly(new CopyWrite(Action.REGISTER, MARKS.copyOf(A)));
        assertThat(takingOver.settled(List.of(), List.of(foreign)).writes()).isEmpty();
    }

    @Test
    void anAddressUnderTwoClusterNamesGetsOneCopyInAnyOrder() {
        InstanceRecord other = instance("127.0.0.1", "west", true, true, Map.of());

        for (List<InstanceRecord> source : List.of(List.of(A, other), List.of(other, A))) {
            CopyPlan plan = TO_NEW.settled(source, List.of());

            assertThat(plan.writes())
                    .containsExactly(new CopyWrite(Action.REGISTER, MARKS.copyOf(A)));
            assertThat(plan.findings())
                    .containsExactly(new Finding(Kind.TWO_CLUSTERS, "127.0.0.1:80"));
        }
    }

    @Test
    void aCopyUnderAnOldClusterNameGoesOnlyAfterTheNewOneShows() {
        InstanceRecord before = MARKS.copyOf(instance("127.0.0.1", "west", true, true, Map.of()));

        assertThat(TO_NEW.settled(List.of(A), List.of(before)).withdraws()).isFalse();
        assertThat(TO_NEW.settled(List.of(A), List.of(before, MARKS.copyOf(A))).writes())
                .containsExactly(new CopyWrite(Action.WITHDRAW, before));
    }

    @Test
    void aRemovalNeedsTheAgreementOfASecondMember() {
        List<InstanceRecord> copies = List.of(MARKS.copyOf(A), MARKS.copyOf(B));

        CopyPlan plan =
                TO_NEW.settled(List.of(), copies).confirmedBy(TO_NEW.settled(List.of(A), copies));

        assertThat(plan.writes()).containsExactly(new CopyWrite(Action.WITHDRAW, MARKS.copyOf(B)));
        assertThat(plan.kept()).containsExactly(MARKS.copyOf(A));
    }

    @Test
    void aConfigThatIsNotAsCopiedIsNeverWritten() {
        assertThat(ConfigAction.of("a", null, null)).isEqualTo(ConfigAction.PUBLISH);
        assertThat(ConfigAction.of("b", "a", "a")).isEqualTo(ConfigAction.PUBLISH);
        assertThat(ConfigAction.of("b", "b", "a")).isEqualTo(ConfigAction.NONE);
        assertThat(ConfigAction.of(null, "a", "a")).isEqualTo(ConfigAction.DELETE);
        assertThat(
                        List.of(
                                ConfigAction.of("b", "edited", "a"),
                                ConfigAction.of("a", "there before", null),
                                ConfigAction.of("a", null, "a"),
                                ConfigAction.of(null, "edited", "a")))
                .containsOnly(ConfigAction.KEEP_EDIT);
    }
}
