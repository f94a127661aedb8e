package dev.catamaran.server.stack.legacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.stack.StoreOf14;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.legacy.LegacySettings.Rules;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.ManualWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One member of ours whose neighbour, a real 1.4 server, leaves the HTTP raft. */
@Tag("slow")
class GoneWithRealServersTest {

    private static final String SELF = "127.0.0.1:8848";
    private static final String REAL = "127.0.0.1:8858";
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final ServiceKey ORDERS = ServiceKey.of("public", "G", "orders");
    private static final String LIST = LegacyRecords.listKey(ORDERS);

    @TempDir private Path home;

    private final Group group = new Group();
    private volatile LegacyNeighbour neighbour = LegacyNeighbour.EITHER;
    private LegacyStack stack;
    private RulesKeeper keeper;
    private final ManualWatch watch = new ManualWatch(UpgradeState.START);

    @BeforeEach
    void start() throws IOException {
        stack =
                new LegacyStack(
                        settings(Rules.SHARED),
                        home,
                        new LoopbackClient(SELF, Map.of(), LoopbackClient.nobodyCutOff()),
                        watch,
                        () -> List.of(SELF),
                        Clockwork.MACHINE);
        stack.accompany(group);
        keeper =
                new RulesKeeper(
                        stack,
                        () -> RulesChoice.Wanted.SHARED,
                        GoneWithRealServersTest::settings,
                        this::others,
                        new SharedMark(home),
                        Optional::empty);
        keeper.look();
        stack.start();
    }

    @AfterEach
    void stop() {
        stack.close();
    }

    @Test
    void itsRecordsGoOnWhereTheRealServersWriteNow() throws Exception {
        write("10.0.0.1");

        become(LegacyNeighbour.SWITCHED);
        write("10.0.0.2");
        assertThat(group.list()).as("with what was there before").hasSize(2);
        assertThat(group.datums.get(LIST).timestamp()).isZero();
        assertThat(stack.awaitsSnapshotFrom()).isEmpty();

        group.put(LIST, InstancesJson.encode(List.of(instance("10.0.0.3"))));
        awaitShown("10.0.0.3");

        stop();
        neighbour = LegacyNeighbour.UNKNOWN;
        start();
        assertThat(stack.hasLeft()).as("after a restart").isTrue();
        awaitShown("10.0.0.3");
        write("10.0.0.4");

        group.leads = false;
        keeper.look();
        await().atMost(SOON).until(() -> stack.leader().isEmpty());
        assertThat(put("10.0.0.5")).isInstanceOf(WriteResult.NotNow.class);
        group.leads = true;

        become(LegacyNeighbour.EITHER);
        write("10.0.0.6");
        awaitShown("10.0.0.3", "10.0.0.4", "10.0.0.6");
        assertThat(stack.hasLeft()).as("all members are ours").isFalse();
        assertThat(group.list()).hasSize(2);
    }

    @Test
    void aMemberWithoutRecordsSaysWhoseSnapshotItAwaits() {
        neighbour = LegacyNeighbour.SWITCHED;
        group.put(LIST, InstancesJson.encode(List.of(instance("10.0.0.3"))));
        await().atMost(SOON)
                .until(
                        () -> {
                            keeper.look();
                            return stack.awaitsSnapshotFrom();
                        },
                        Optional.of(REAL)::equals);

        group.whole = true;
        keeper.look();

        awaitShown("10.0.0.3");
        assertThat(stack.awaitsSnapshotFrom()).isEmpty();
    }

    @Test
    void anOldCopyThatComesLateTakesNothingBack() {
        write("10.0.0.1");
        become(LegacyNeighbour.SWITCHED);
        write("10.0.0.2");
        CompletableFuture<Void> late = new CompletableFuture<>();
        group.delays.add(late);
        await().atMost(SOON)
                .until(
                        () -> {
                            keeper.look();
                            return group.delays.isEmpty();
                        });
        write("10.0.0.3");

        // no later read can put it right
        group.leads = false;
        late.complete(null);
        await().atMost(SOON).until(() -> stack.leader().isEmpty());
        assertThat(put("10.0.0.4")).isInstanceOf(WriteResult.NotNow.class);

        awaitShown("10.0.0.1", "10.0.0.2", "10.0.0.3");
    }

    @Test
    void theMirrorWritesNothingWhereARealServerLeads() {
        write("10.0.0.1");
        become(LegacyNeighbour.SWITCHED);
        write("10.0.0.2");
        UpgradeState jraft =
                UpgradeState.START
                        .movedTo(Phase.MIRRORING)
                        .fencedFor(Phase.JRAFT)
                        .movedTo(Phase.JRAFT);
        watch.move(jraft);

        WriteResult result =
                stack.submit(
                                new RegistryCommand.PutInstance(instance("10.0.0.3")),
                                new WriteOrigin(WriteOrigin.Kind.MIRROR, jraft.epoch(), 1))
                        .join();

        assertThat(result).isInstanceOf(WriteResult.NotNow.class);
        assertThat(group.list()).hasSize(2);
    }

    private void become(LegacyNeighbour next) {
        neighbour = next;
        boolean leaves = next == LegacyNeighbour.SWITCHED;
        await().atMost(SOON)
                .until(
                        () -> {
                            keeper.look();
                            return stack.hasLeft() == leaves && stack.leader().isPresent();
                        });
    }

    private SortedMap<String, LegacyNeighbour> others() {
        return new TreeMap<>(Map.of(REAL, neighbour));
    }

    private void write(String ip) {
        await().atMost(SOON)
                .until(
                        () -> {
                            keeper.look();
                            return put(ip);
                        },
                        new WriteResult.Done()::equals);
    }

    private WriteResult put(String ip) {
        return stack.submit(
                        new RegistryCommand.PutInstance(instance(ip)),
                        new WriteOrigin(WriteOrigin.Kind.CLIENT, 0))
                .join();
    }

    private void awaitShown(String... ips) {
        await().atMost(SOON)
                .ignoreException(NoSuchElementException.class)
                .untilAsserted(
                        () ->
                                assertThat(stack.table().entry(ORDERS).orElseThrow().instances())
                                        .extractingFromEntries(one -> one.getKey().ip())
                                        .containsExactly((Object[]) ips));
    }

    private static InstanceRecord instance(String ip) {
        return InstanceRecord.persistent(
                new InstanceKey(ORDERS, ip, 80, "DEFAULT"), 1, true, Map.of());
    }

    /** The real server has no vote here: what is elected is this member alone. */
    private static LegacySettings settings(Rules rules) {
        return new LegacySettings(
                SELF, List.of(SELF), Duration.ofMillis(600), Duration.ofMillis(150), rules);
    }

    /** What went through the group of the real servers; it keeps no more than that. */
    private static final class Group implements StoreOf14 {

        private final Map<String, LegacyDatum> datums = new HashMap<>();
        private final Set<String> removed = new HashSet<>();
        private final Queue<CompletableFuture<Void>> delays = new ConcurrentLinkedQueue<>();
        private volatile boolean leads = true;
        private volatile boolean whole;
        private volatile Runnable listener = () -> {};

        synchronized void put(String key, String value) {
            datums.put(key, new LegacyDatum(key, 0, value));
            removed.remove(key);
            listener.run();
        }

        synchronized List<InstanceKey> list() {
            return List.copyOf(
                    InstancesJson.decode(ORDERS, datums.get(LIST).value()).orThrow().keySet());
        }

        @Override
        public Optional<String> leader() {
            return leads ? Optional.of(REAL) : Optional.empty();
        }

        @Override
        public synchronized CompletableFuture<Copy> read(Duration timeout) {
            Copy copy = new Copy(datums, removed, whole);
            if (!delays.isEmpty()) {
                return delays.remove().thenApply(over -> copy);
            }
            return leads
                    ? CompletableFuture.completedFuture(copy)
                    : CompletableFuture.failedFuture(new IllegalStateException("no majority"));
        }

        @Override
        public synchronized CompletableFuture<WriteResult> write(
                String key, Optional<String> value, WriteOrigin origin) {
            value.ifPresentOrElse(
                    text -> put(key, text),
                    () -> {
                        datums.remove(key);
                        removed.add(key);
                    });
            return CompletableFuture.completedFuture(new WriteResult.Done());
        }

        @Override
        public void onChange(Runnable next) {
            listener = next;
        }
    }
}
