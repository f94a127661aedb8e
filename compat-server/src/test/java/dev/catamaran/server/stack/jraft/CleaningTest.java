package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.MemberInfo.Reach;
import dev.catamaran.server.stack.jraft.Unused.Use;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CleaningTest {

    private static final ServiceKey SERVICE = ServiceKey.of("", "", "orders");
    private static final InstanceKey KEY = new InstanceKey(SERVICE, "10.0.0.1", 80, "");
    private static final InstanceRecord INSTANCE =
            InstanceRecord.persistent(KEY, 1, true, Map.of());
    private static final ServiceEntry BARE = ServiceEntry.of(ServiceRecord.ofDefaults(SERVICE));
    private static final ServiceRecord SET = ServiceRecord.of(SERVICE, 0.5f, Map.of());

    private final JRaftRegistry registry = new JRaftRegistry();
    private final ServicesState services = new ServicesState(registry);

    @Test
    void aSettingIsOfUseWhileItsInstanceIsThere() {
        assertThat(use(BARE.withInstance(INSTANCE))).isEqualTo(Use.YES);
        assertThat(use(BARE)).isEqualTo(Use.NO);
    }

    /** It may have been set for an ephemeral instance, of which members of ours know nothing. */
    @Test
    void aSettingOfAnEphemeralOrUnknownServiceMayBeOfUse() {
        ServiceRecord ephemeral = ServiceRecord.ofDefaults(SERVICE).withEphemeral(true);

        assertThat(use(ServiceEntry.of(ephemeral))).isEqualTo(Use.UNKNOWN);
        assertThat(Cleaning.overrides(RegistryTable.EMPTY, List.of(KEY), KEY::equals))
                .containsEntry(KEY, Use.YES);
        assertThat(Cleaning.overrides(RegistryTable.EMPTY, List.of(KEY), key -> false))
                .containsExactly(Map.entry(KEY, Use.UNKNOWN));
    }

    private static Use use(ServiceEntry entry) {
        return Cleaning.overrides(RegistryTable.of(List.of(entry)), List.of(KEY), key -> false)
                .get(KEY);
    }

    @Test
    void aServiceIsOfUseWhileItHoldsAnythingButItsName() {
        ClusterRecord cluster = ClusterRecord.ofDefaults(new ClusterKey(SERVICE, "a"));

        assertThat(Cleaning.services(List.of(BARE))).containsExactly(Map.entry(SERVICE, Use.NO));
        for (ServiceEntry used :
                List.of(
                        BARE.withInstance(INSTANCE),
                        BARE.withCluster(cluster),
                        ServiceEntry.of(SET),
                        ServiceEntry.of(ServiceRecord.ofDefaults(SERVICE).withEphemeral(true)))) {
            assertThat(Cleaning.services(List.of(used)))
                    .as(used.toString())
                    .containsExactly(Map.entry(SERVICE, Use.YES));
        }
    }

    /** Somebody may set something between the look and the removal. */
    @Test
    void theLeaderRemovesAServiceOnlyIfItStillHoldsNothing() throws Exception {
        WriteRequest removal = ServicesState.removeIfBare(SERVICE);
        assertThat(services.dependsOnState(removal)).isTrue();
        assertThat(services.plan(removal)).as("not there").isEmpty();

        registry.replaceService(BARE);
        assertThat(services.plan(removal)).containsExactly(removal);
        registry.putInstance(INSTANCE);
        assertThat(services.plan(removal)).as("with an instance").isEmpty();
        registry.deleteInstance(InstancesState.address(KEY));
        registry.replaceService(ServiceEntry.of(SET));
        assertThat(services.plan(removal)).as("with a setting").isEmpty();
    }

    @Test
    void nothingIsCleanedBesideWhoMayBeARealServer() {
        MemberInfo stranger = MemberInfo.unknown("10.0.0.2:8848", Reach.NEVER);

        assertThat(Cleaning.isOurs(List.of())).isTrue();
        assertThat(Cleaning.isOurs(List.of(stranger))).isFalse();
    }
}
