package dev.catamaran.server.stack.legacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.MemberEvidence;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.legacyraft.shared.Contents;
import dev.catamaran.legacyraft.shared.SwitchOrder.Objection;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.RaftView;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.legacy.LegacySettings.Rules;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.ManualWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three stacks that learn who takes part while they run. */
@Tag("full")
class RulesKeeperTest {

    private static final List<String> MEMBERS =
            List.of("127.0.0.1:8848", "127.0.0.1:8858", "127.0.0.1:8868");
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final ServiceKey SERVICE = ServiceKey.of("public", "G", "orders");

    @TempDir private Path homes;

    private final Map<String, LegacyStack> stacks = new ConcurrentHashMap<>();
    private final Map<String, RulesKeeper> keepers = new ConcurrentHashMap<>();
    private volatile LegacyNeighbour seen = LegacyNeighbour.UNKNOWN;

    @BeforeEach
    void start() throws IOException {
        for (String member : MEMBERS) {
            LegacyStack stack =
                    new LegacyStack(
                            settings(member, Rules.OWN),
                            home(member),
                            client(member),
                            new ManualWatch(UpgradeState.START),
                            () -> MEMBERS,
                            Clockwork.MACHINE);
            RulesKeeper keeper =
                    new RulesKeeper(
                            stack,
                            () -> RulesChoice.Wanted.AUTO,
                            rules -> settings(member, rules),
                            () -> others(member),
                            new SharedMark(home(member)),
                            Optional::empty);
            keeper.look();
            stack.start();
            stacks.put(member, stack);
            keepers.put(member, keeper);
        }
    }

    @AfterEach
    void stop() {
        stacks.values().forEach(LegacyStack::close);
    }

    @Test
    void nobodyCampaignsUntilItIsKnownWhoTakesPartAndThenByTheRulesThatFit() {
        // longer than any member waits before it campaigns
        await().pollDelay(Duration.ofSeconds(3)).until(() -> true);
        assertThat(stacks.values())
                .allMatch(stack -> stack.state().orElseThrow().peer().term() == 0)
                .allMatch(stack -> stack.status().detail().contains("does not campaign"));
        assertThat(keepers.values()).allMatch(RulesKeeper::isUndecided);

        sees(LegacyNeighbour.REAL);
        assertThat(keepers.values()).noneMatch(RulesKeeper::isUndecided);
        awaitLeader();
        assertThat(stacks.values()).allMatch(stack -> stack.rules() == Rules.SHARED);

        sees(LegacyNeighbour.EITHER);
        awaitLeader();
        assertThat(stacks.values()).allMatch(stack -> stack.rules() == Rules.OWN);

        assertThat(write()).isEqualTo(new WriteResult.Done());
        sees(LegacyNeighbour.REAL);
        assertThat(stacks.values())
                .as("what was written by ballots stays with them")
                .allMatch(stack -> stack.rules() == Rules.OWN);
        assertThat(MEMBERS)
                .as("and so it does after a restart")
                .noneMatch(member -> new SharedMark(home(member)).isThere());
    }

    @Test
    void anOrderToLeaveTheRaftComparesAllServicesOfAllMembers() {
        sees(LegacyNeighbour.EITHER);
        awaitLeader();
        assertThat(write()).isEqualTo(new WriteResult.Done());
        SwitchDesk desk =
                new SwitchDesk(
                        client(MEMBERS.get(0)),
                        () -> MEMBERS.stream().map(RulesKeeperTest::info).toList(),
                        () -> new TreeMap<>(Map.of(SwitchDesk.GROUP, group(MEMBERS))));
        await().atMost(LONG)
                .until(
                        () -> {
                            SwitchDesk.Look look = desk.look();
                            return look.compared() == 1 && look.order().objections().isEmpty();
                        });

        stacks.remove(MEMBERS.get(2)).close();

        assertThat(desk.look().order().objections())
                .extracting(Objection::rule)
                .containsExactly("not-read");
    }

    @Test
    void whoeverGoesNeedsAVoteWhereTheyGoAndARealServerToLeadThere() {
        List<MemberInfo> all = MEMBERS.stream().map(RulesKeeperTest::info).toList();
        assertThat(SwitchDesk.notServed(all, Optional.of(group(MEMBERS)))).isEmpty();
        assertThat(SwitchDesk.notServed(all, Optional.of(group(MEMBERS.subList(1, 3)))))
                .hasValueSatisfying(why -> assertThat(why).contains("no vote", MEMBERS.get(0)));
        assertThat(SwitchDesk.notServed(all, Optional.of(new RaftView("", List.of(), 0))))
                .isPresent();
        assertThat(SwitchDesk.notServed(all, Optional.empty())).isPresent();
        assertThat(SwitchDesk.notServed(all.subList(0, 2), Optional.of(group(MEMBERS))))
                .hasValueSatisfying(why -> assertThat(why).contains("1 of 2"));
    }

    /** As it was seen: a real server had added the cluster of the instances, another had not. */
    @Test
    void clustersThatServersAddByThemselvesMakeNoDifference() {
        ServiceEntry plain = ServiceEntry.of(ServiceRecord.ofDefaults(SERVICE));
        ClusterRecord added = ClusterRecord.ofDefaults(new ClusterKey(SERVICE, "DEFAULT"));
        assertThat(Contents.digest(plain.withCluster(added))).isEqualTo(Contents.digest(plain));
        ClusterRecord labelled = added.withMetadata(new TreeMap<>(Map.of("a", "b")));
        assertThat(Contents.digest(plain.withCluster(labelled)))
                .isNotEqualTo(Contents.digest(plain));
    }

    private static RaftView group(List<String> voters) {
        List<String> peers = voters.stream().map(one -> one.replace(":8", ":7")).toList();
        return new RaftView(peers.get(0), peers, 1);
    }

    /** The first is ours, the others are real 1.4 servers. */
    private static MemberInfo info(String address) {
        boolean self = address.equals(MEMBERS.get(0));
        MemberInfo.Said said =
                new MemberInfo.Said(
                        MemberEvidence.Source.PROBE,
                        0,
                        Optional.of("1.4.2"),
                        Optional.empty(),
                        Optional.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        self ? LegacyNeighbour.EITHER : LegacyNeighbour.REAL,
                        new TreeMap<>(),
                        Belonging.UNTOLD);
        return new MemberInfo(
                address,
                self,
                self ? MemberInfo.Kind.CATAMARAN : MemberInfo.Kind.REAL,
                Optional.of(said),
                MemberInfo.Reach.GOOD,
                MemberEvidence.Sightings.NONE);
    }

    private Path home(String member) {
        return homes.resolve("m" + member.substring(member.indexOf(':') + 1));
    }

    private void sees(LegacyNeighbour neighbour) {
        seen = neighbour;
        keepers.values().forEach(RulesKeeper::look);
    }

    private void awaitLeader() {
        await().atMost(LONG)
                .until(() -> stacks.values().stream().allMatch(stack -> stack.status().ready()));
    }

    private WriteResult write() {
        InstanceRecord one =
                InstanceRecord.persistent(
                        new InstanceKey(SERVICE, "10.0.0.1", 80, "DEFAULT"), 1, true, Map.of());
        WriteOrigin client = new WriteOrigin(WriteOrigin.Kind.CLIENT, 0);
        return await().atMost(LONG)
                .until(
                        () ->
                                stacks.get(MEMBERS.get(0))
                                        .submit(new RegistryCommand.PutInstance(one), client)
                                        .join(),
                        result -> result instanceof WriteResult.Done);
    }

    private SortedMap<String, LegacyNeighbour> others(String member) {
        SortedMap<String, LegacyNeighbour> others = new TreeMap<>();
        MEMBERS.stream()
                .filter(other -> !other.equals(member))
                .forEach(other -> others.put(other, seen));
        return others;
    }

    private LoopbackClient client(String member) {
        return new LoopbackClient(member, stacks, LoopbackClient.nobodyCutOff());
    }

    private static LegacySettings settings(String member, Rules rules) {
        return new LegacySettings(
                member, MEMBERS, Duration.ofMillis(1_500), Duration.ofMillis(300), rules);
    }
}
