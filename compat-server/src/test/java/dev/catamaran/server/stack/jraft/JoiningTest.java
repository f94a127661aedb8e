package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.RegistryCommand.PutInstance;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteOrigin.Kind;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionView.Knowledge;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose upgrade is final from the start, and groups that others have begun. */
@Tag("full")
class JoiningTest {

    private static final long EPOCH = 5;
    private static final WriteOrigin CLIENT = new WriteOrigin(Kind.CLIENT, EPOCH);

    /** Four groups are joined, each by a change of its voters. */
    private static final Duration SOON = Duration.ofMinutes(2);

    private static final Duration ELECTION = Duration.ofSeconds(3);
    private static final ServiceKey ORDERS = ServiceKey.of("", "", "orders");

    @TempDir Path root;

    private final FixedWatch watch = new FixedWatch(FixedWatch.in(Phase.JRAFT, EPOCH));
    private final List<JRaftServer> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(JRaftServer::close);
    }

    @Test
    void beginsNoGroupOfItsOwnAndIsLetIntoThoseOfTheOthers() throws Exception {
        List<String> all = ThreeMembers.freeAddresses();
        List<String> first = all.subList(0, 2);
        FixedWatch joins = new FixedWatch(FixedWatch.in(Phase.FINALIZED, EPOCH));
        JRaftServer joiner = start(all, all.subList(2, 3), all.get(2), joins);
        for (String address : first) {
            start(all, first, address, watch);
        }
        InstanceRecord early = instance("10.0.0.1");
        write(running.get(1), early);
        assertThat(joiner.group(Groups.INSTANCES).leader()).isEmpty();
        assertThat(joiner.views().get(Groups.INSTANCES).peers()).isEmpty();

        watch.set(finalized());

        await("the member votes everywhere")
                .atMost(SOON)
                .until(
                        () ->
                                Groups.REGISTRY.stream()
                                        .allMatch(
                                                group ->
                                                        joiner.views().get(group).peers().size()
                                                                == 3));
        InstanceRecord late = instance("10.0.0.2");
        write(joiner, late);
        awaitShown(early, late);

        // what an operator sets for an instance stays while its client says nothing new
        OverrideRecord off = new OverrideRecord(early.key(), 3, false, new TreeMap<>());
        set(off);
        awaitShown(off.over(early), late);
        write(joiner, early);
        awaitShown(off.over(early), late);
        InstanceRecord heavier = weighing(early, 5);
        write(joiner, heavier);
        awaitShown(new OverrideRecord(early.key(), 5, false, new TreeMap<>()).over(heavier), late);
        write(joiner, early);
        assertThat(joiner.stack().uncover(early, CLIENT).join()).isEqualTo(new WriteResult.Done());
        awaitShown(early, late);
    }

    private static InstanceRecord weighing(InstanceRecord instance, double weight) {
        return InstanceRecord.persistent(
                instance.key(), weight, instance.enabled(), instance.metadata());
    }

    /** As a real server does it, through whoever leads. */
    private void set(OverrideRecord override) {
        await("a setting")
                .atMost(SOON)
                .until(
                        () ->
                                running.stream()
                                        .map(member -> member.group(Groups.OVERRIDES))
                                        .filter(group -> group.leaderTerm().isPresent())
                                        .anyMatch(
                                                group ->
                                                        group.propose(
                                                                                OverridesState.put(
                                                                                        override),
                                                                                group.leaderTerm()
                                                                                        .orElse(0L))
                                                                        .join()
                                                                        .result()
                                                                instanceof WriteResult.Done));
    }

    private void awaitShown(InstanceRecord... expected) {
        for (JRaftServer member : running) {
            await("the same on every member")
                    .atMost(SOON)
                    .ignoreExceptions()
                    .untilAsserted(
                            () ->
                                    assertThat(shown(member).instances().values())
                                            .containsExactly(expected));
        }
    }

    private static ServiceEntry shown(JRaftServer member) {
        return member.stack().table().entry(ORDERS).orElseThrow();
    }

    private static TransitionView finalized() {
        return new TransitionView(
                FixedWatch.in(Phase.FINALIZED, EPOCH), StackPosition.NONE, Knowledge.FINAL);
    }

    private JRaftServer start(
            List<String> listed, List<String> planned, String self, FixedWatch watching)
            throws IOException {
        JRaftServer server =
                new JRaftServer(
                        new JRaftSettings(
                                root.resolve(self.replace(':', '_')),
                                self,
                                listed,
                                planned,
                                ELECTION,
                                Duration.ofHours(1),
                                RaftAccess.MEMBERS,
                                false));
        running.add(server);
        server.start(watching);
        return server;
    }

    private static void write(JRaftServer member, InstanceRecord instance) {
        await("a write")
                .atMost(SOON)
                .until(
                        () ->
                                member.stack().submit(new PutInstance(instance), CLIENT).join()
                                        instanceof WriteResult.Done);
    }

    private static InstanceRecord instance(String ip) {
        return InstanceRecord.persistent(
                new InstanceKey(ORDERS, ip, 80, "DEFAULT"), 1, true, Map.of());
    }
}
