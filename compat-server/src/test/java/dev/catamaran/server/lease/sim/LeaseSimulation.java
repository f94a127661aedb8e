package dev.catamaran.server.lease.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.LeaseTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One seeded run. Applications start, stop and die all the time, and twice a second every list of
 * every Catamaran member is held against them.
 */
final class LeaseSimulation {
    private static final List<ServiceKey> SERVICES =
            IntStream.range(0, 6).mapToObj(i -> ServiceKey.of("", "", "service" + i)).toList();

    /** Time for a registration or an edit to show everywhere, a lost batch included. */
    private static final long SHOW_MS = 12_000;

    final SimWorld world;
    private final Path homes;
    private final List<SimApplication> applications = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final Map<SimServer, Set<SimApplication>> shown = new HashMap<>();
    private boolean churn = true;
    private boolean withConnections;

    /** Until then members may lack what they have not shown yet. */
    private long disturbedUntil;

    /** Until then members may keep what has ended. */
    private long lenientUntil;

    LeaseSimulation(long seed, Path homes) {
        this.world = new SimWorld(seed);
        this.homes = homes;
        story.add("seed " + seed);
    }

    /** Three members under kills, stalls, partitions, loss and steps of the wall clock. */
    void playFaults() {
        SimWorld.SEATS.forEach(seat -> startMember(seat, false));
        withConnections = true;
        begin();
        for (int i = 0; i < 6; i++) {
            String seat = world.anySeat();
            SimLeaseMember member = (SimLeaseMember) world.servers.get(seat);
            int ms = world.between(1_000, 70_000);
            switch (world.between(0, 6)) {
                case 0 -> {
                    disturb("kill " + seat, 10_000);
                    member.kill();
                    world.run(ms);
                    startMember(seat, false);
                }
                case 1 -> {
                    disturb("stall " + seat + " for " + ms, ms);
                    member.stalledUntil = world.now + ms;
                    world.run(ms);
                }
                case 2 -> {
                    disturb("isolate " + seat + " for " + 2 * ms, 2L * ms);
                    world.isolated = seat;
                    world.run(2L * ms);
                    world.isolated = "";
                }
                case 3 -> {
                    disturb("lose messages for " + ms, ms);
                    world.lossPercent = 20;
                    world.run(ms);
                    world.lossPercent = 0;
                }
                case 4 -> {
                    story.add(world.now + " step the clock of " + seat);
                    member.wallOffsetMs = world.between(-3_600_000, 3_600_000);
                }
                default -> {
                    stop(member);
                    world.run(ms);
                    startMember(seat, false);
                }
            }
            world.run(world.between((int) SHOW_MS, 60_000));
            switchOneOff();
        }
        end();
    }

    /** Nacos 1.x, then Catamaran, then Nacos 2.x on two seats, one seat at a time. */
    void playUpgrade() {
        SimWorld.SEATS.forEach(seat -> world.servers.put(seat, new Nacos1Model(world, seat)));
        boolean pausesChecks = world.random.nextBoolean();
        begin();
        List<String> seats = new ArrayList<>(SimWorld.SEATS);
        Collections.shuffle(seats, world.random);
        for (String seat : seats) {
            pauseChecks(pausesChecks);
            disturb(
                    "replace Nacos 1.x at " + seat + (pausesChecks ? ", checks paused" : ""),
                    60_000);
            world.servers.get(seat).kill();
            world.run(world.between(2_000, 20_000));
            startMember(seat, true);
            withConnections = true;
            world.run(30_000);
            pauseChecks(false);
            settle();
        }
        switchOneOff();
        Collections.shuffle(seats, world.random);
        for (String seat : seats.subList(0, 2)) {
            stop((SimLeaseMember) world.servers.get(seat));
            world.run(world.between(2_000, 20_000));
            disturb("start Nacos 2.x at " + seat, 75_000);
            world.servers.put(seat, new Nacos2Model(world, seat));
            settle();
        }
        end();
    }

    private void pauseChecks(boolean paused) {
        world.servers.values().stream()
                .filter(NacosModel.class::isInstance)
                .forEach(server -> ((NacosModel) server).checksPaused = paused);
    }

    private void begin() {
        IntStream.range(0, 30).forEach(i -> startApplication());
        world.after(500, this::check);
        world.after(10_000, this::churn);
        world.run(70_000);
    }

    private void startMember(String seat, boolean replacesNacos) {
        story.add(world.now + " start a member at " + seat);
        shown.put(
                new SimLeaseMember(
                        world, seat, homes.resolve(seat.replace(':', '-')), replacesNacos),
                new HashSet<>());
    }

    /** As the drain does it: clients move, the last export leaves, the ports close. */
    private void stop(SimLeaseMember member) {
        disturb("stop " + member.address, 10_000);
        member.draining = true;
        world.run(8_000);
        member.leases.call(LeaseTable::clients).forEach(member::disconnect);
        member.lastExport();
        world.run(1_000);
        member.kill();
    }

    private void disturb(String what, long ms) {
        story.add(world.now + " " + what);
        disturbedUntil = world.now + ms + SHOW_MS;
        // a Nacos 1.x server that inherits an instance waits up to 95 s for its heartbeat
        boolean nacos1 = world.servers.values().stream().anyMatch(Nacos1Model.class::isInstance);
        lenientUntil = world.now + ms + (nacos1 ? 70_000 : 40_000);
    }

    private void startApplication() {
        int n = applications.size();
        InstanceKey key =
                new InstanceKey(
                        SERVICES.get(n % SERVICES.size()),
                        "10.1.%d.%d".formatted(100 + n / 100, 100 + n % 100),
                        80,
                        "");
        applications.add(
                new SimApplication(world, key, withConnections && world.random.nextBoolean()));
    }

    private void churn() {
        if (churn) {
            anySettled().ifPresent(application -> application.end(world.random.nextBoolean()));
            startApplication();
            world.after(world.between(1_000, 9_000), this::churn);
        }
    }

    private Optional<SimApplication> anySettled() {
        List<SimApplication> settled =
                applications.stream()
                        .filter(
                                one ->
                                        one.isRunning()
                                                && one.offlineSince == SimApplication.NEVER
                                                && world.now - one.registeredAt > SHOW_MS)
                        .toList();
        return settled.isEmpty()
                ? Optional.empty()
                : Optional.of(settled.get(world.random.nextInt(settled.size())));
    }

    private void switchOneOff() {
        SimLeaseMember member = (SimLeaseMember) world.servers.get(world.anySeat());
        anySettled()
                .ifPresent(
                        application -> {
                            if (member.leases.call(
                                    table ->
                                            table.edit(
                                                    SimServer.record(
                                                            application.key, false, true)))) {
                                story.add(world.now + " switch off " + application.key);
                                application.offlineSince = world.now;
                                world.run(1_000);
                            }
                        });
    }

    private void check() {
        world.after(500, this::check);
        for (SimServer server : world.servers.values()) {
            if (server.alive
                    && !server.isStalled()
                    && server instanceof SimLeaseMember member
                    && member.leases.isLoaded()) {
                Map<InstanceKey, InstanceRecord> listed = listed(server);
                applications.forEach(
                        application -> check(server, application, listed.get(application.key)));
            }
        }
    }

    private static Map<InstanceKey, InstanceRecord> listed(SimServer server) {
        Map<InstanceKey, InstanceRecord> listed = new HashMap<>();
        SERVICES.forEach(
                service ->
                        server.list(service)
                                .orElseThrow()
                                .forEach(instance -> listed.put(instance.key(), instance)));
        return listed;
    }

    private void check(
            SimServer server, SimApplication application, @Nullable InstanceRecord instance) {
        boolean calm = world.now > disturbedUntil;
        if (application.isRunning()) {
            boolean due = calm && world.now - application.registeredAt > SHOW_MS;
            if (instance != null && instance.healthy()) {
                shown.get(server).add(application);
            } else if (due || shown.get(server).contains(application)) {
                throw violation(
                        server, application, instance == null ? "is missing" : "is unhealthy");
            }
            if (instance != null
                    && instance.enabled()
                    && world.now - application.offlineSince > 1_000) {
                throw violation(server, application, "is switched on again");
            }
        } else if (instance != null
                && world.now > lenientUntil
                && world.now - application.endedAt > deadlineMs(application)) {
            throw violation(server, application, "is still listed");
        }
    }

    private long deadlineMs(SimApplication application) {
        boolean nacos = world.servers.values().stream().anyMatch(NacosModel.class::isInstance);
        if (application.deregistered) {
            return nacos ? 8_000 : 1_000;
        }
        if (application.connects) {
            return nacos ? 7_000 : 6_000;
        }
        return nacos ? 40_000 : 31_000;
    }

    /** Once the applications rest, every server lists exactly those that run. */
    private void settle() {
        world.run(60_000);
        churn = false;
        world.run(Math.max(65_000, lenientUntil - world.now));
        for (SimServer server : world.servers.values()) {
            Map<InstanceKey, InstanceRecord> listed = listed(server);
            for (SimApplication application : applications) {
                if (application.isRunning() != listed.containsKey(application.key)) {
                    throw violation(
                            server,
                            application,
                            application.isRunning() ? "is missing at rest" : "is listed at rest");
                }
            }
        }
        churn = true;
        churn();
    }

    /** No echo is evidence: when all applications die, every table empties, tombstones and all. */
    private void end() {
        settle();
        churn = false;
        world.run(5_000);
        applications.stream()
                .filter(SimApplication::isRunning)
                .forEach(application -> application.end(true));
        world.run(45_000);
        world.servers
                .values()
                .forEach(
                        server ->
                                assertThat(listed(server))
                                        .as("%s in %s", server.address, story)
                                        .isEmpty());
        applications.clear();
        world.run(620_000);
        for (SimServer server : world.servers.values()) {
            if (server instanceof SimLeaseMember member) {
                assertThat(member.leases.call(LeaseTable::services)).as("%s", story).isEmpty();
                assertThat(member.leases.call(LeaseTable::bytes)).isZero();
            }
        }
    }

    private AssertionError violation(SimServer server, SimApplication application, String what) {
        return new AssertionError(
                "at %d on %s %s: %s %s; %s"
                        .formatted(
                                world.now,
                                server.dialect,
                                server.address,
                                application,
                                what,
                                story));
    }
}
