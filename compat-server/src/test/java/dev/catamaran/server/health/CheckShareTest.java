package dev.catamaran.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.records.SwitchRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CheckShareTest {

    private static final CheckRules RULES = CheckRules.of(SwitchRecord.DEFAULTS);
    private static final List<String> MEMBERS = List.of("10.1.0.1:8848", "10.1.0.2:8848", "b:8848");

    @Test
    void everyInstanceIsCheckedByExactlyOneMemberInBothGenerations() {
        List<ServiceEntry> entries = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            ServiceEntry entry = service("s" + i);
            for (int j = 0; j < 20; j++) {
                entry = entry.withInstance(instance("s" + i, "10.0." + i + "." + j, "DEFAULT"));
            }
            entries.add(entry);
        }
        RegistryTable table = RegistryTable.of(entries);
        for (Stack primary : Stack.values()) {
            Set<InstanceKey> all = new HashSet<>();
            for (String self : MEMBERS) {
                CheckDuty duty =
                        new CheckDuty(primary, table, self, MEMBERS, SwitchRecord.DEFAULTS);
                Set<InstanceKey> own =
                        CheckShare.of(duty, RULES, CheckReach.ALL).targets().keySet();
                assertThat(own).isNotEmpty().allMatch(key -> !all.contains(key));
                all.addAll(own);
            }
            assertThat(all).hasSize(600);
        }
    }

    private static CheckDuty duty(Stack primary) {
        return new CheckDuty(
                primary, RegistryTable.EMPTY, MEMBERS.get(0), MEMBERS, SwitchRecord.DEFAULTS);
    }

    /** abs(hash % (2^31 - 1)) % members, worked out by hand for a negative hash and another. */
    @Test
    void sharesOutAsRealServersDo() {
        ServiceKey service = ServiceKey.of("", "", "p1");
        InstanceKey key = new InstanceKey(service, "10.0.0.9", 8080, "");
        assertThat(key.address().hashCode()).isEqualTo(-1_414_310_596);
        assertThat(service.grouped().hashCode()).isEqualTo(1_862_382_594);

        assertThat(CheckShare.owner(duty(Stack.JRAFT), key)).isEqualTo(MEMBERS.get(1));
        assertThat(CheckShare.owner(duty(Stack.LEGACY), key)).isEqualTo(MEMBERS.get(0));
    }

    /** Vector 1 of the spec, partly seen on the wire between real servers (legacy-raft 10). */
    @Test
    void servicesBelongToWhomRealServersOf1xSay() {
        List<String> three = List.of("127.0.0.1:18848", "127.0.0.1:18948", "127.0.0.1:19048");
        CheckDuty duty =
                new CheckDuty(
                        Stack.LEGACY,
                        RegistryTable.EMPTY,
                        three.get(0),
                        three,
                        SwitchRecord.DEFAULTS);
        Map<String, String> owners =
                Map.of(
                        "DEFAULT_GROUP@@etest", three.get(2),
                        "DEFAULT_GROUP@@zz", three.get(2),
                        "DEFAULT_GROUP@@ptest2", three.get(0),
                        "DEFAULT_GROUP@@pfoll", three.get(1),
                        "DEFAULT_GROUP@@afterjraft", three.get(1),
                        "G1@@ptest", three.get(2));
        owners.forEach(
                (service, owner) -> assertThat(duty.owner(service)).as(service).isEqualTo(owner));
    }

    @Test
    void checksWhatTheClusterWantsWhereItWantsIt() {
        HealthChecker http = new HealthChecker.Http("/up", "", 200);
        HealthChecker mysql = new HealthChecker.Mysql("u", "p", "select 1");
        ServiceEntry entry =
                service("s")
                        .withCluster(cluster("own", http, true))
                        .withCluster(cluster("other", http, false))
                        .withCluster(cluster("db", mysql, false))
                        .withCluster(cluster("none", new HealthChecker.None(), true))
                        .withInstance(instance("s", "10.0.0.1", "own"))
                        .withInstance(instance("s", "10.0.0.2", "other"))
                        .withInstance(instance("s", "10.0.0.3", "db"))
                        .withInstance(instance("s", "10.0.0.4", "none"))
                        .withInstance(instance("s", "10.0.0.5", "unheard"));

        Map<String, CheckTarget> targets = new TreeMap<>();
        CheckShare.of(alone(entry), RULES, CheckReach.ALL)
                .targets()
                .forEach((key, target) -> targets.put(key.cluster(), target));

        assertThat(targets).containsOnlyKeys("own", "other", "db", "unheard");
        assertThat(targets.get("own").port()).isEqualTo(80);
        assertThat(targets.get("other").port()).isEqualTo(99);
        assertThat(targets.get("db").port()).isEqualTo(80);
        assertThat(targets.get("unheard").checker()).isEqualTo(new HealthChecker.Tcp());
    }

    @Test
    void aTrialKnocksAtThisMachineOnly() {
        ServiceEntry entry =
                service("s")
                        .withInstance(instance("s", "10.0.0.1", ""))
                        .withInstance(instance("s", "127.0.0.5", ""))
                        .withInstance(instance("s", "127.example.org", ""));

        CheckShare share = CheckShare.of(alone(entry), RULES, CheckReach.LOOPBACK);

        assertThat(share.targets().keySet()).extracting(InstanceKey::ip).containsOnly("127.0.0.5");
        assertThat(share.outOfReach()).isEqualTo(2);
        assertThat(CheckShare.of(alone(entry), RULES, CheckReach.NONE).targets()).isEmpty();
    }

    @Test
    void aTrialFollowsNoCheckerUrlToAnotherMachine() {
        ServiceEntry entry =
                service("s")
                        .withCluster(
                                cluster(
                                        "c",
                                        new HealthChecker.Http(
                                                "http://example.invalid/up", "", 200),
                                        true))
                        .withInstance(instance("s", "127.0.0.5", "c"));

        assertThat(CheckShare.of(alone(entry), RULES, CheckReach.LOOPBACK).outOfReach()).isOne();
    }

    @Test
    void leavesOutWhatNacos1xHasMarked() {
        ServiceEntry entry =
                service("s")
                        .withInstance(
                                instance("s", "127.0.0.5", "")
                                        .withExtras(LegacyExtras.NONE.with("marked", "true")));

        assertThat(CheckShare.of(alone(entry), RULES, CheckReach.ALL).targets()).isEmpty();
    }

    private static CheckDuty alone(ServiceEntry entry) {
        return new CheckDuty(
                Stack.JRAFT,
                RegistryTable.of(List.of(entry)),
                "a:1",
                List.of("a:1"),
                SwitchRecord.DEFAULTS);
    }

    private static ServiceEntry service(String name) {
        return ServiceEntry.of(ServiceRecord.ofDefaults(ServiceKey.of("", "", name)));
    }

    private static ClusterRecord cluster(String name, HealthChecker checker, boolean ownPort) {
        return new ClusterRecord(
                new ClusterKey(ServiceKey.of("", "", "s"), name),
                checker,
                99,
                ownPort,
                new TreeMap<>(),
                LegacyExtras.NONE);
    }

    private static InstanceRecord instance(String service, String ip, String cluster) {
        InstanceKey key = new InstanceKey(ServiceKey.of("", "", service), ip, 80, cluster);
        return InstanceRecord.persistent(key, 1, true, Map.of());
    }
}
