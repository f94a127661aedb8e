package dev.catamaran.server.lease.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.sim.SimServer.Request;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances that end just as a member starts or stops, while the driver pauses expiry checks. */
class RemovalDuringAStepTest {
    @TempDir Path homes;

    private final SimWorld world = new SimWorld(1);

    /**
     * After 2.1 s Nacos has sent the removal to a closed port, and the other member has just heard
     * it. After 15 s that member has nearly stopped doubting it. A slow load must not prolong the
     * doubt.
     */
    @ParameterizedTest
    @CsvSource({"2100, 0", "8000, 0", "15000, 0", "2100, 4000", "8000, 4000"})
    void aStartingMemberFollowsAnEarlierDeregistrationAtNacos1(
            long startsAfterMs, long loadDelayMs) {
        Nacos1Model nacos = new Nacos1Model(world, SimWorld.SEATS.get(0));
        startMember(1).checksEnabled = false;
        Nacos1Model replaced = new Nacos1Model(world, SimWorld.SEATS.get(2));
        List<SimApplication> applications = startApplications();
        nacos.checksPaused = true;
        replaced.kill();
        world.run(10_000);
        List<SimApplication> leaving = ownedBy(nacos, nacos, applications);

        leaving.forEach(application -> deregisterAt(nacos, application));
        world.run(startsAfterMs);
        SimLeaseMember started = startMember(2);
        started.checksEnabled = false;
        started.loadDelayMs = loadDelayMs;
        world.run(19_000 - startsAfterMs);

        assertThat(listed(started, leaving)).isEmpty();
        assertThat(listed(started, applications)).hasSize(applications.size() - leaving.size());
    }

    /** The other member has not heard of the removal either when the table is loaded from it. */
    @ParameterizedTest
    @ValueSource(longs = {0, 500, 1_000})
    void aStartingMemberFollowsADeregistrationThatNacos1FailedToSendIt(long startsAfterMs) {
        Nacos1Model nacos = new Nacos1Model(world, SimWorld.SEATS.get(0));
        startMember(1).checksEnabled = false;
        List<SimApplication> applications = startApplications();
        nacos.checksPaused = true;
        List<SimApplication> leaving = ownedBy(nacos, nacos, applications);

        // removed from the owner's store, whose message to the member is lost
        leaving.forEach(
                application -> {
                    application.end(true);
                    nacos.stored(nacos.unit(application.key)).remove(application.key);
                });
        world.run(startsAfterMs);
        SimLeaseMember started = startMember(2);
        started.checksEnabled = false;
        world.run(17_000 - startsAfterMs);

        assertThat(listed(started, leaving)).isEmpty();
        assertThat(listed(started, applications)).hasSize(applications.size() - leaving.size());
    }

    /** Expiry is no message, so an owner whose checks were paused first still has the lease. */
    @ParameterizedTest
    @ValueSource(longs = {16_000, 150_000})
    void nacos2IsToldOfAnExpiryWhoseOwnerStopsLater(long stopsAfterMs) {
        SimLeaseMember remaining = startMember(0);
        SimLeaseMember owner = startMember(1);
        Nacos2Model nacos = new Nacos2Model(world, SimWorld.SEATS.get(2));
        world.run(50_000);
        List<SimApplication> applications = startApplications();
        List<SimApplication> dying = ownedBy(owner, nacos, applications);
        owner.checksEnabled = false;
        nacos.checksPaused = true;

        dying.forEach(application -> application.end(true));
        world.run(31_000 + stopsAfterMs);
        assertThat(listed(nacos, dying)).hasSameSizeAs(dying);
        owner.kill();
        world.run(5_000);

        // Nacos expires the addresses that it inherits itself, once its checks resume
        assertThat(listed(nacos, ownedBy(remaining, nacos, dying))).isEmpty();
        List<SimApplication> live =
                applications.stream().filter(SimApplication::isRunning).toList();
        assertThat(listed(nacos, live)).hasSameSizeAs(live);
    }

    /** One connection ends in every tick, so also in the one in which the server is noticed. */
    @Test
    void nacos2IsToldOfConnectionsThatEndAsItJoins() {
        SimLeaseMember member = startMember(0);
        startMember(1);
        world.run(20_000);
        ServiceKey service = ServiceKey.of("", "", "orders");
        for (int i = 100; i < 160; i++) {
            String connection = "connection" + i;
            member.connect(connection);
            InstanceKey key = new InstanceKey(service, "10.1.100." + i, 80, "");
            member.publish(connection, SimServer.record(key, true, true));
            world.after(40_000 + (i - 100) * 250L, () -> member.disconnect(connection));
        }
        world.run(1_000);
        Nacos2Model nacos = new Nacos2Model(world, SimWorld.SEATS.get(2));
        nacos.startingUntil = world.now + 50_000;
        world.run(35_000);
        assertThat(nacos.list(service).orElseThrow()).hasSize(60);

        world.run(35_000);

        assertThat(nacos.list(service).orElseThrow()).isEmpty();
    }

    /** Nacos reports a write a second later, so the members still have these instances. */
    @Test
    void aHandoverKeepsTheDeregistrationsThatTheNewOwnerHasJustTaken() {
        SimLeaseMember member = startMember(0);
        startMember(1);
        List<SimApplication> applications = startApplications();
        Nacos2Model nacos = new Nacos2Model(world, SimWorld.SEATS.get(2));
        nacos.checksPaused = true;
        nacos.startingUntil = world.now + 40_000;
        world.run(40_000);

        List<SimApplication> leaving = ownedBy(nacos, nacos, applications);
        deregisterInTurn(nacos, leaving);
        world.run(19_000);

        assertThat(listed(nacos, leaving)).isEmpty();
        assertThat(listed(member, leaving)).isEmpty();
        assertThat(listed(nacos, applications)).hasSize(applications.size() - leaving.size());
    }

    private void deregisterInTurn(NacosModel nacos, List<SimApplication> applications) {
        for (SimApplication application : applications) {
            deregisterAt(nacos, application);
            world.run(250);
        }
    }

    private SimLeaseMember startMember(int seat) {
        return new SimLeaseMember(world, SimWorld.SEATS.get(seat), homes.resolve("" + seat), true);
    }

    private List<SimApplication> startApplications() {
        List<SimApplication> applications =
                IntStream.range(100, 124)
                        .mapToObj(
                                i ->
                                        new InstanceKey(
                                                ServiceKey.of("", "", "service" + i % 12),
                                                "10.1.100." + i,
                                                80,
                                                ""))
                        .map(key -> new SimApplication(world, key, false))
                        .toList();
        world.run(70_000);
        return applications;
    }

    private static List<SimApplication> ownedBy(
            SimServer owner, NacosModel judge, List<SimApplication> applications) {
        List<SimApplication> owned =
                applications.stream()
                        .filter(application -> judge.owner(application.key).equals(owner.address))
                        .toList();
        assertThat(owned).isNotEmpty();
        return owned;
    }

    private static void deregisterAt(NacosModel nacos, SimApplication application) {
        application.end(true);
        Request request = Request.about("DELETE", SimServer.INSTANCE, application.key);
        assertThat(nacos.http(request).join().status()).isEqualTo(200);
    }

    private static List<InstanceKey> listed(SimServer server, List<SimApplication> applications) {
        return applications.stream()
                .map(application -> application.key)
                .filter(
                        key ->
                                server.list(key.service()).orElseThrow().stream()
                                        .map(InstanceRecord::key)
                                        .anyMatch(key::equals))
                .toList();
    }
}
