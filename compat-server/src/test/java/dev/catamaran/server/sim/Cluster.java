package dev.catamaran.server.sim;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.server.mirror.MirrorSettings;
import dev.catamaran.server.time.Failpoint;
import dev.catamaran.server.transition.TransitionState;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Three members with their homes, and what they share. */
final class Cluster {

    static final List<String> MEMBERS =
            List.of("127.0.0.1:8848", "127.0.0.1:8849", "127.0.0.1:8850");

    private final World world;
    private final Network network;
    private final Planted planted;
    private final MirrorSettings mirror;
    private final SimRaft<TransitionState> transition;
    private final Map<Stack, SimRegistry> registries = new EnumMap<>(Stack.class);
    private final Map<String, Home> homes = new TreeMap<>();
    private final Map<String, Integer> starts = new HashMap<>();
    private final Deaths deaths;

    Cluster(World world, Planted planted, Deaths deaths) {
        this.world = world;
        this.deaths = deaths;
        this.planted = planted;
        this.network = new Network(world, MEMBERS);
        // planted rules have few seeds to be found in, which are for the eager mirror
        boolean lingers = planted == Planted.NOTHING && world.chance(25);
        this.mirror =
                new MirrorSettings(
                        new ReconcileLimits(1_000, 1.0),
                        Duration.ofSeconds(world.chance(50) ? 2 : 3_600),
                        lingers ? MirrorSettings.LINGER : Duration.ZERO);
        this.transition = new SimRaft<>("transition", network);
        for (Stack stack : Stack.values()) {
            registries.put(stack, new SimRegistry(stack, network));
        }
        MEMBERS.forEach(name -> homes.put(name, new Home(deaths.folderOf(name))));
    }

    void start() {
        transition.start();
        registries.values().forEach(registry -> registry.raft().start());
        MEMBERS.forEach(this::start);
    }

    /** Starts a member on its home; does nothing if it runs. */
    void start(String name) {
        if (network.running().containsKey(name)) {
            return;
        }
        SimProcess process =
                new SimProcess(
                        world,
                        name,
                        starts.merge(name, 1, Integer::sum),
                        point -> comeTo(name, point));
        SimMember member = new SimMember(this, process, home(name));
        network.running().put(name, member);
        world.note(process.toString(), "starts with " + member.keeper().view().knowledge());
        member.keeper().onChange(view -> world.note(process.toString(), text(view)));
        try {
            member.start();
        } catch (SimProcess.Killed end) {
            // it came to the end of its life before it ran
        }
    }

    /** Whether a member dies here; it starts again later. */
    private boolean comeTo(String name, Failpoint point) {
        if (!deaths.strike(point)) {
            return false;
        }
        world.note("fault", name + " dies where " + point.when());
        kill(name);
        world.after(world.between(10, 4_000), () -> start(name));
        return true;
    }

    private static String text(TransitionView view) {
        return "acts on "
                + view.upgrade().phase()
                + " at epoch "
                + view.upgrade().epoch()
                + ", "
                + view.knowledge();
    }

    /** Ends a member at once; does nothing if it does not run. */
    void kill(String name) {
        Optional.ofNullable(network.running().remove(name))
                .ifPresent(
                        member -> {
                            world.note(member.process().toString(), "is killed");
                            member.kill();
                        });
    }

    /** A member's side of a stack; the files of the legacy one hold all that it had applied. */
    SimStack stackOf(Stack id, SimProcess process, TransitionWatch watch) {
        SimRegistry registry = registry(id);
        long held = registry.raft().applied(process.member());
        long from = id == Stack.LEGACY ? held : world.pick((int) held + 1);
        return new SimStack(registry, network, process, watch, from, planted);
    }

    World world() {
        return world;
    }

    Network network() {
        return network;
    }

    Planted planted() {
        return planted;
    }

    MirrorSettings mirror() {
        return mirror;
    }

    SimRaft<TransitionState> transition() {
        return transition;
    }

    SimRegistry registry(Stack stack) {
        return registries.get(stack);
    }

    Home home(String name) {
        return homes.get(name);
    }

    /** Where the cluster is, as a majority knows it. */
    TransitionState decided() {
        TransitionState now = TransitionState.START;
        for (TransitionState next : transition.log()) {
            now = next.follows(now) ? next : now;
        }
        return now;
    }
}
