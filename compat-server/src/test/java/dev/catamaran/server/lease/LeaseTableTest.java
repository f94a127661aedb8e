package dev.catamaran.server.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.LeaseTable.Beat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of single leases. Clusters under faults are in the simulation. */
class LeaseTableTest {
    private static final ServiceKey ORDERS = ServiceKey.of("", "", "orders");
    private static final InstanceKey KEY = new InstanceKey(ORDERS, "10.0.0.1", 80, "");
    private static final String NACOS = "10.0.0.9:8848";

    private final LeaseTable table =
            new LeaseTable("a", new LeaseLimits(2_000, 3, 1 << 20, 10_000));
    private long now;
    private boolean checksEnabled = true;
    private boolean nacosOwns;

    private static InstanceRecord instance(
            InstanceKey key, double weight, boolean enabled, Map<String, String> metadata) {
        return new InstanceRecord(
                key, weight, enabled, true, true, new TreeMap<>(metadata), "", LegacyExtras.NONE);
    }

    private static InstanceRecord plain(int port) {
        return instance(new InstanceKey(ORDERS, "10.0.0.1", port, ""), 1, true, Map.of());
    }

    private void pass(long ms) {
        for (long until = now + ms; now < until; ) {
            now += 250;
            sweep();
        }
    }

    private void sweep() {
        table.advance(now, now);
        table.sweep(
                new LeaseTimers.Conditions(
                        checksEnabled, Set.of(), Set.of(), key -> nacosOwns, Set.of()));
    }

    private String state() {
        return table.instance(KEY)
                .map(one -> one.healthy() ? "healthy" : "unhealthy")
                .orElse("gone");
    }

    @ParameterizedTest
    @CsvSource({"x, x, 15000, 30000", "3000, 4000, 3000, 4000"})
    void turnsUnhealthyAndGoesAsItsMetadataSays(
            String unhealthy, String expiry, long unhealthyMs, long expiryMs) {
        table.register(
                instance(
                        KEY,
                        1,
                        true,
                        Map.of(
                                LeaseTimeouts.UNHEALTHY_KEY,
                                unhealthy,
                                LeaseTimeouts.EXPIRY_KEY,
                                expiry)));

        pass(unhealthyMs - 250);
        assertThat(state()).isEqualTo("healthy");
        pass(expiryMs - unhealthyMs);
        assertThat(state()).isEqualTo("unhealthy");
        pass(250);
        assertThat(state()).isEqualTo("gone");
    }

    @Test
    void withoutExpiryASilentInstanceStaysUnhealthyUntilItBeatsOrIsDeregistered() {
        table.keepSilentInstances();
        table.register(plain(80));

        pass(600_000);
        assertThat(state()).isEqualTo("unhealthy");
        assertThat(table.beat(KEY, false)).isEqualTo(Beat.RENEWED);
        assertThat(state()).isEqualTo("healthy");
        table.deregister(KEY);
        pass(1_000);
        assertThat(state()).isEqualTo("gone");
    }

    @Test
    void aLightBeatRevivesAnExpiredLeaseWithItsFieldsForThreeMinutes() {
        InstanceRecord declared = instance(KEY, 7, false, Map.of("k", "v"));
        table.register(declared);
        pass(200_000);

        assertThat(table.beat(KEY, false)).isEqualTo(Beat.RENEWED);
        assertThat(table.instance(KEY)).contains(declared);

        pass(211_000);
        assertThat(table.beat(KEY, false)).isEqualTo(Beat.UNKNOWN);
    }

    @Test
    void aBeatThatWasUnderWayDoesNotUndoADeregistration() {
        table.register(plain(80));
        table.deregister(KEY);

        assertThat(table.beat(KEY, false)).isEqualTo(Beat.LATE);
        pass(5_000);
        assertThat(table.beat(KEY, false)).isEqualTo(Beat.UNKNOWN);
        assertThat(state()).isEqualTo("gone");
    }

    @Test
    void anInstanceThatDiedWhileChecksWereOffGoesOneBeatAfterTheyResume() {
        table.register(plain(80));
        checksEnabled = false;
        pass(600_000);
        checksEnabled = true;

        pass(4_500);
        assertThat(state()).isEqualTo("healthy");
        pass(500);
        assertThat(state()).isEqualTo("gone");
    }

    @Test
    void disabledChecksDoNotCountAsSilenceWhileNacosTakesTheHeartbeats() {
        table.register(plain(80));
        checksEnabled = false;
        nacosOwns = true;
        pass(600_000);
        checksEnabled = true;
        nacosOwns = false;

        pass(14_500);
        assertThat(state()).isEqualTo("healthy");
    }

    @Test
    void aStallDoesNotCountAsSilence() {
        table.register(plain(80));
        pass(10_000);
        now += 600_000;
        sweep();

        pass(4_500);
        assertThat(state()).isEqualTo("healthy");
        pass(500);
        assertThat(state()).isEqualTo("unhealthy");
    }

    @Test
    void aDoubtedRemovalTakesEffectWhileChecksAreOff() {
        checksEnabled = false;
        nacosOwns = true;
        table.reports().service(NACOS, ORDERS, List.of(plain(80)), true);
        pass(1_000);

        table.reports().service(NACOS, ORDERS, List.of(), true);

        pass(14_000);
        assertThat(state()).isEqualTo("healthy");
        pass(1_000);
        assertThat(state()).isEqualTo("gone");
    }

    @Test
    void aSlowLoadDoesNotProlongADoubtedRemoval() {
        checksEnabled = false;
        nacosOwns = true;
        LeaseTable peer = new LeaseTable("b", LeaseLimits.forHeap(1 << 30));
        peer.advance(0, 0);
        peer.reports().service(NACOS, ORDERS, List.of(plain(80)), true);
        peer.advance(1_000, 1_000);
        peer.reports().service(NACOS, ORDERS, List.of(), true);
        LeaseBatch.Reply page = peer.exchange().receive(table.exchange().fetch(0), true);
        pass(4_000);

        table.exchange().load(page, 4_000);

        pass(10_000);
        assertThat(state()).isEqualTo("healthy");
        pass(1_000);
        assertThat(state()).isEqualTo("gone");
    }

    /** Loads the table of a member that holds this instance, in four seconds. */
    private LeaseTable loadSlowly(InstanceRecord instance) {
        LeaseTable peer = new LeaseTable("b", LeaseLimits.forHeap(1 << 30));
        peer.advance(0, 0);
        peer.register(instance);
        LeaseBatch.Reply page = peer.exchange().receive(table.exchange().fetch(0), true);
        pass(4_000);
        table.exchange().load(page, 4_000);
        return peer;
    }

    @Test
    void aSlowLoadDoesNotProlongADeadInstance() {
        loadSlowly(plain(80));

        pass(25_750);
        assertThat(state()).isEqualTo("unhealthy");
        pass(250);
        assertThat(state()).isEqualTo("gone");
    }

    @Test
    void aSlowLoadIsNoHeartbeatForOtherMembers() {
        LeaseTable peer = loadSlowly(plain(80));
        table.exchange().setPeers(List.of("b"));
        pass(25_000);
        peer.advance(now, now);

        // the first report of many differing buckets is taken for writes in transit
        List<Integer> all = IntStream.range(0, LeaseExchange.BUCKETS).boxed().toList();
        table.exchange().repair("b", all);
        table.exchange().repair("b", all);
        LeaseBatch repair = table.exchange().nextBatch("b", true, false);
        assertThat(repair.leases()).hasSize(1);
        peer.exchange().receive(repair, true);

        peer.advance(30_000, 30_000);
        peer.sweep(new LeaseTimers.Conditions(true, Set.of(), Set.of(), key -> false, Set.of()));
        assertThat(peer.instance(KEY)).isEmpty();
    }

    @Test
    void aSlowLoadLeavesAHealthyInstanceTimeForItsNextHeartbeat() {
        Map<String, String> timeouts =
                Map.of(LeaseTimeouts.UNHEALTHY_KEY, "3000", LeaseTimeouts.EXPIRY_KEY, "4000");
        loadSlowly(instance(KEY, 1, true, timeouts));

        pass(2_750);
        assertThat(state()).isEqualTo("healthy");
    }

    @Test
    void aTableIsLoadedFromAReleaseThatMarksNoDoubtedRemovals() {
        LeaseTable peer = new LeaseTable("b", LeaseLimits.forHeap(1 << 30));
        peer.register(plain(80));
        String page =
                HttpLeaseTransport.JSON.writeValueAsString(
                        peer.exchange().receive(table.exchange().fetch(0), true));
        String released = page.replace(",\"omitted\":false", "");
        assertThat(released).isNotEqualTo(page);

        table.exchange()
                .load(HttpLeaseTransport.JSON.readValue(released, LeaseBatch.Reply.class), 0);

        assertThat(table.holders(KEY)).singleElement().matches(LeaseTable.Held::confirmed);
    }

    @Test
    void anOverrideOutlastsARepeatedRegistrationButNotANewDeclaration() {
        table.register(instance(KEY, 1, true, Map.of("zone", "a", "old", "x")));
        table.edit(instance(KEY, 5, false, Map.of("zone", "b")));

        table.register(instance(KEY, 1, true, Map.of("zone", "a", "old", "x")));
        assertThat(table.instance(KEY)).contains(instance(KEY, 5, false, Map.of("zone", "b")));

        table.register(instance(KEY, 2, true, Map.of("zone", "c", "old", "x")));
        table.register(instance(KEY, 1, true, Map.of("zone", "a", "old", "x")));
        assertThat(table.instance(KEY)).contains(instance(KEY, 1, false, Map.of("zone", "a")));

        table.deregister(KEY);
        pass(61_000);
        table.register(plain(80));
        assertThat(table.instance(KEY)).contains(plain(80));
    }

    @Test
    void anOverrideOutlastsARegistrationThatNacos2Reports() {
        String client = ClientIds.beating(KEY);
        table.register(plain(80));
        table.edit(instance(KEY, 5, false, Map.of()));
        pass(10_000);

        table.reports().client(NACOS, client, List.of(plain(80)), false);
        table.reports().client(NACOS, client, List.of(plain(80)), false);
        assertThat(table.instance(KEY)).contains(instance(KEY, 5, false, Map.of()));

        table.reports().client(NACOS, client, List.of(instance(KEY, 2, true, Map.of())), false);
        pass(10_000);
        table.reports().client(NACOS, client, List.of(plain(80)), false);
        assertThat(table.instance(KEY)).contains(instance(KEY, 1, false, Map.of()));
    }

    @Test
    void anEditAtNacos1ReplacesAnOverride() {
        InstanceRecord offline = instance(KEY, 1, false, Map.of());
        table.register(plain(80));
        table.edit(offline);
        pass(10_000);

        table.reports().service(NACOS, ORDERS, List.of(offline), false);
        table.reports().service(NACOS, ORDERS, List.of(plain(80)), false);

        assertThat(table.instance(KEY)).contains(plain(80));
    }

    @Test
    void aDeregistrationAlsoEndsWhatThePreviousConnectionHeld() {
        table.connected("old");
        table.publish("old", ORDERS, List.of(plain(80)));
        table.disconnected("old", LeaseTable.RECONNECT_MS);
        table.connected("new");
        assertThat(state()).isEqualTo("healthy");

        table.withdraw("new", KEY);

        assertThat(state()).isEqualTo("gone");
    }

    @Test
    void aNacosOwnerKeepsAnInstanceAliveAndLeavesItAFullTimeout() {
        nacosOwns = true;
        table.reports().service(NACOS, ORDERS, List.of(plain(80)), false);
        pass(100_000);
        nacosOwns = false;

        pass(14_500);
        assertThat(state()).isEqualTo("healthy");
        pass(15_500);
        assertThat(state()).isEqualTo("gone");
    }

    @Test
    void aNacosOwnersRemovalWaitsOnlyForARecentWriteOrWhileOwnershipMoves() {
        nacosOwns = true;
        table.register(plain(80));
        table.reports().service(NACOS, ORDERS, List.of(), false);
        assertThat(state()).isEqualTo("healthy");

        pass(5_000);
        table.reports().service(NACOS, ORDERS, List.of(), true);
        pass(14_000);
        assertThat(state()).isEqualTo("healthy");

        table.reports().service(NACOS, ORDERS, List.of(), false);
        assertThat(state()).isEqualTo("gone");
    }

    @ParameterizedTest
    @CsvSource({"4000, gone", "8000, healthy"})
    void onlyAHeartbeatAfterANacosOwnersRemovalUndoesIt(long heardAt, String expected) {
        LeaseTable peer = new LeaseTable("b", LeaseLimits.forHeap(1 << 30));
        peer.exchange().setPeers(List.of("a"));
        peer.register(plain(80));
        table.exchange().receive(peer.exchange().nextBatch("a", true, false), true);
        pass(6_000);
        table.reports().service(NACOS, ORDERS, List.of(), true);
        pass(4_000);

        peer.advance(heardAt, heardAt);
        peer.beat(KEY, false);
        peer.advance(now, now);
        table.exchange().receive(peer.exchange().nextBatch("a", true, false), true);
        pass(11_250);

        assertThat(state()).isEqualTo(expected);
    }

    @Test
    void aConnectionThatNacosReportsClosedLingersFiveSecondsFromItsEnd() {
        table.reports().client("from-nacos", "c", List.of(plain(80)), false);
        // Nacos reports it a second later
        pass(1_000);
        table.reports().disconnected("c", false);

        pass(3_750);
        assertThat(state()).isEqualTo("healthy");
        pass(250);
        assertThat(state()).isEqualTo("gone");
    }

    @Test
    void theEchoOfAProxiedConnectionIsNoLeaseButAnEditInItIsAnOverride() {
        nacosOwns = true;
        table.connected("c");
        table.publish("c", ORDERS, List.of(plain(80)));
        pass(5_000);

        table.reports().service(NACOS, ORDERS, List.of(instance(KEY, 1, false, Map.of())), false);

        assertThat(table.clients()).containsExactly("c");
        assertThat(table.instance(KEY).orElseThrow().enabled()).isFalse();
    }

    @Test
    void anEchoThatComesBeforeTheNewsOfItsConnectionIsNoLeaseEither() {
        LeaseTable holder = new LeaseTable("b", LeaseLimits.forHeap(1 << 30));
        holder.exchange().setPeers(List.of("a"));
        holder.connected("c");
        holder.publish("c", ORDERS, List.of(plain(80)));
        table.reports().service(NACOS, ORDERS, List.of(plain(80)), true);

        table.exchange().receive(holder.exchange().nextBatch("a", true, false), true);

        assertThat(table.clients()).containsExactly("c");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHeartbeatAfterAnImportDoesNotHideALaterRemovalByNacos(boolean atThisMember) {
        LeaseTable other = new LeaseTable("b", LeaseLimits.forHeap(1 << 30));
        other.exchange().setPeers(List.of("a"));
        for (LeaseTable member : List.of(table, other)) {
            member.reports().service(NACOS, ORDERS, List.of(plain(80)), true);
        }
        (atThisMember ? table : other).beat(KEY, false);
        table.exchange().receive(other.exchange().nextBatch("a", true, false), true);
        pass(1_000);

        table.reports().service(NACOS, ORDERS, List.of(), true);

        assertThat(table.holders(KEY)).singleElement().returns(false, LeaseTable.Held::confirmed);
    }

    @Test
    void anEchoGoesIfItsConnectionHasDeregisteredBeforeThisMemberLoadsTheTable() {
        LeaseTable holder = new LeaseTable("b", LeaseLimits.forHeap(1 << 30));
        holder.connected("c");
        holder.publish("c", ORDERS, List.of(plain(80)));
        table.reports().service(NACOS, ORDERS, List.of(plain(80)), true);
        holder.withdraw("c", KEY);

        table.exchange().load(holder.exchange().receive(table.exchange().fetch(0), true), 0);

        assertThat(state()).isEqualTo("gone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRemovalEndsTheGracePeriodOfTheOldConnectionInEitherOrder(boolean removalFirst) {
        LeaseTable before = new LeaseTable("b", LeaseLimits.forHeap(1 << 30));
        before.exchange().setPeers(List.of("a"));
        before.connected("old");
        before.publish("old", ORDERS, List.of(plain(80)));
        table.exchange().receive(before.exchange().nextBatch("a", true, false), true);
        before.advance(0, 1_000);
        before.disconnected("old", 15_000);
        LeaseBatch closing = before.exchange().nextBatch("a", true, false);
        LeaseTable after = new LeaseTable("c", LeaseLimits.forHeap(1 << 30));
        after.exchange().setPeers(List.of("a"));
        after.advance(0, 2_000);
        after.withdraw("new", KEY);
        LeaseBatch removal = after.exchange().nextBatch("a", true, false);

        table.exchange().receive(removalFirst ? removal : closing, true);
        table.exchange().receive(removalFirst ? closing : removal, true);

        assertThat(state()).isEqualTo("gone");
    }

    @Test
    void aTimeoutOfMillisecondsDoesNotExpireAnInstanceBetweenTwoBatches() {
        table.register(
                instance(
                        KEY,
                        1,
                        true,
                        Map.of(LeaseTimeouts.UNHEALTHY_KEY, "6", LeaseTimeouts.EXPIRY_KEY, "9")));

        pass(1_500);

        assertThat(state()).isEqualTo("healthy");
    }

    @Test
    void refusesPastEachLimitAndChangesNothing() {
        table.connected("c");
        table.publish("c", ORDERS, List.of(plain(1)));

        assertThatThrownBy(
                        () ->
                                table.publish(
                                        "c",
                                        ORDERS,
                                        List.of(plain(2), plain(3), plain(4), plain(5))))
                .hasMessageContaining("one connection may hold 3 instances");
        assertThatThrownBy(
                        () ->
                                table.register(
                                        instance(KEY, 1, true, Map.of("k", "v".repeat(2_000)))))
                .hasMessageContaining("metadata of 10.0.0.1:80");
        assertThat(table.instances(ORDERS)).containsExactly(plain(1));

        assertThatThrownBy(
                        () ->
                                IntStream.range(100, 200)
                                        .forEach(port -> table.register(plain(port))))
                .hasMessageContaining("give it a larger heap");
        table.register(plain(100));
        assertThat(table.bytes()).isLessThanOrEqualTo(10_000);
    }

    /** Batches travel as JSON here, so this also covers the wire form. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void mergingGivesOneResultInAnyOrderAndHoweverOften(long seed) {
        Random random = new Random(seed);
        List<byte[]> batches = new ArrayList<>();
        for (String name : List.of("x", "y", "z")) {
            LeaseTable writer = new LeaseTable(name, LeaseLimits.forHeap(1 << 30));
            writer.exchange().setPeers(List.of("reader"));
            for (int step = 0; step < 20; step++) {
                writer.advance(0, random.nextInt(1_000));
                InstanceRecord one =
                        instance(
                                plain(random.nextInt(5)).key(),
                                random.nextInt(9),
                                true,
                                Map.of("名", "\ud83d"));
                switch (random.nextInt(4)) {
                    case 0 -> writer.deregister(one.key());
                    case 1 -> writer.edit(one);
                    default -> writer.register(one);
                }
                batches.add(
                        HttpLeaseTransport.JSON.writeValueAsBytes(
                                writer.exchange().nextBatch("reader", true, false)));
            }
        }
        List<InstanceRecord> expected = merged(batches);

        batches.addAll(List.copyOf(batches));
        Collections.shuffle(batches, random);

        assertThat(merged(batches)).isEqualTo(expected);
    }

    private static List<InstanceRecord> merged(List<byte[]> batches) {
        LeaseTable reader = new LeaseTable("reader", LeaseLimits.forHeap(1 << 30));
        batches.forEach(
                json ->
                        HttpLeaseTransport.answer(
                                json, batch -> reader.exchange().receive(batch, true)));
        return reader.instances(ORDERS);
    }
}
