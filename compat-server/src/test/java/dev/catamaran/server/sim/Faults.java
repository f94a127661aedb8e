package dev.catamaran.server.sim;

import dev.catamaran.judgement.Stack;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What goes wrong, drawn from the seed. */
final class Faults {

    private static final List<Stack> STACKS = List.of(Stack.values());

    private final Cluster cluster;
    private final World world;
    private final Network network;
    private boolean over;

    Faults(Cluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.network = cluster.network();
    }

    void start() {
        world.after(
                world.between(20, 1_200),
                () -> {
                    if (!over) {
                        disturb();
                        start();
                    }
                });
    }

    private void disturb() {
        String name = world.pick(Cluster.MEMBERS);
        int what = world.pick(100);
        if (what < 16) {
            restart(name);
        } else if (what < 20) {
            stallLog();
        } else if (what < 40) {
            disturbNetwork(name, what);
        } else if (what < 58) {
            disturbDisk(name, what);
        } else if (what < 69) {
            disturbTime(name);
        } else if (what < 89) {
            disturbLeaders(what);
        } else if (what < 92) {
            disturbReading(name);
        } else if (what < 97) {
            leadUnaware(name);
        } else {
            lag(name);
        }
    }

    /** A member's copy of one stack falls behind while it hears of everything else. */
    private void lag(String name) {
        SimRaft<?> raft = cluster.registry(world.pick(STACKS)).raft();
        world.note("fault", name + " applies " + raft.name() + " slowly");
        raft.slow(name, true);
        world.after(world.between(500, 6_000), () -> raft.slow(name, false));
    }

    /** Proposed writes stay in flight long enough for a whole switch to pass them. */
    private void stallLog() {
        SimRaft<?> raft = cluster.registry(world.pick(STACKS)).raft();
        world.note("fault", raft.name() + " commits nothing for a time");
        raft.stall(world.between(500, 2_500));
    }

    private void restart(String name) {
        cluster.kill(name);
        world.after(world.between(10, 4_000), () -> cluster.start(name));
    }

    private void disturbNetwork(String name, int what) {
        if (what < 26) {
            world.note("fault", name + " is cut off");
            network.isolate(name);
        } else if (what < 29) {
            String other = world.pick(Cluster.MEMBERS);
            world.note("fault", name + " and " + other + " do not hear each other");
            network.block(name, other);
        } else if (what < 33) {
            world.note("fault", "the network is bad");
            network.lose(5 + world.pick(20));
            network.slow(30);
        } else {
            world.note("fault", "the network is well");
            network.heal();
        }
    }

    private void disturbDisk(String name, int what) {
        Home home = cluster.home(name);
        if (what < 44) {
            world.note("fault", "the disk of " + name + " is full");
            home.full(true);
            world.after(world.between(500, 5_000), () -> home.full(false));
        } else if (what < 48) {
            world.note("fault", "the disk of " + name + " is slow");
            home.slow(true);
            world.after(world.between(500, 5_000), () -> home.slow(false));
        } else if (what < 55) {
            boolean before = world.chance(50);
            world.note("fault", name + " dies when it saves, " + (before ? "before" : "after"));
            home.dieAtNextSave(
                    before ? Home.Death.BEFORE_IT_IS_SAVED : Home.Death.AFTER_IT_IS_SAVED);
            world.after(world.between(3_000, 6_000), () -> cluster.start(name));
        } else {
            world.note("fault", "the state file of " + name + " is torn");
            restart(name);
            home.tear();
        }
    }

    private void disturbTime(String name) {
        SimMember member = network.running().get(name);
        if (member == null) {
            return;
        }
        if (world.chance(50)) {
            Duration time = Duration.ofMillis(world.pick(6_000));
            world.note("fault", name + " stands still for " + time.toMillis() + " ms");
            member.process().halt(time);
        } else {
            member.process().setWall(world.pick(7_200_000) - 3_600_000);
        }
    }

    private void disturbLeaders(int what) {
        if (what < 75) {
            cluster.transition().depose();
        } else {
            cluster.registry(world.pick(STACKS)).raft().depose();
        }
    }

    /** Whoever is elected next in a stack has not heard yet where the cluster is. */
    private void leadUnaware(String name) {
        world.note("fault", name + " hears late of the transition, and is to lead a stack");
        cluster.transition().deaf(name, true);
        SimRaft<?> raft = cluster.registry(world.pick(STACKS)).raft();
        world.after(world.between(300, 3_000), () -> raft.deposeFor(name));
        world.after(world.between(2_000, 5_000), () -> cluster.transition().deaf(name, false));
    }

    /** A record on a member's disk that it cannot decode, until somebody has helped. */
    private void disturbReading(String name) {
        SimMember member = network.running().get(name);
        if (member == null) {
            return;
        }
        SimStack stack = member.stack(world.pick(STACKS));
        stack.table().entries().keySet().stream()
                .findFirst()
                .ifPresent(
                        service -> {
                            world.note(
                                    "fault",
                                    name + " cannot read " + service + " of " + stack.name());
                            stack.cannotRead(Optional.of(service));
                            world.after(
                                    world.between(300, 4_000),
                                    () -> stack.cannotRead(Optional.empty()));
                        });
    }

    /** Everything is well again, and every member runs. */
    void heal() {
        over = true;
        world.note("fault", "everything is well again");
        network.heal();
        Cluster.MEMBERS.forEach(name -> cluster.home(name).heal());
        Cluster.MEMBERS.forEach(cluster::start);
    }
}
