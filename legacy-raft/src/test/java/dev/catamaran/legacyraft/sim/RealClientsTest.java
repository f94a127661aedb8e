package dev.catamaran.legacyraft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Clients of real servers that follow a leader of ours. A real server makes a service's next list
 * of its own copy and sends all of it to the leader, so what its copy lacks is gone (spec:
 * legacy-raft 4.1).
 */
class RealClientsTest {

    private static final int SEEDS = Boolean.getBoolean("catamaran.full") ? 100 : 20;
    private static final long ELECTION_MS = 60_000;
    private static final long WRITING_MS = 90_000;
    private static final long SETTLING_MS = 30_000;

    private static final long HEARD_MS = 15_000;

    /** Longer than any call of a real server. */
    private static final long GIVE_UP_MS = 12_000;

    @Test
    void whatALeaderOfOursAcknowledgedToThemStays() {
        playAll(false);
    }

    @Test
    void aClientMayGoFromServerToServerWhileTheyRestart() {
        playAll(true);
    }

    private static void playAll(boolean roaming) {
        long from = Long.getLong("catamaran.sim.from", 1);
        for (long seed = from; seed < from + Long.getLong("catamaran.sim.seeds", SEEDS); seed++) {
            play(seed, roaming);
        }
    }

    private static void play(long seed, boolean roaming) {
        int real = roaming ? 2 : 1 + (int) (seed % 2);
        Plan plan = new Plan(seed, 3, real, 0, Plan.Core.SHARED);
        Fleet fleet = new Fleet(plan, plan.core().invariants(), false);
        fleet.network().connect();
        fleet.members().forEach(SimMember::start);
        // they answer, but campaign only when one of ours leads
        fleet.real().forEach(member -> fleet.pause(member.name(), ELECTION_MS));
        fleet.agenda().run(ELECTION_MS);

        List<Client> clients = new ArrayList<>();
        for (RealMember member : fleet.real()) {
            List<RealMember> servers = roaming ? fleet.real() : List.of(member);
            clients.add(new Client(fleet, servers, Faults.key(clients.size())));
        }
        clients.forEach(Client::write);
        if (roaming) {
            restartOneAfterTheOther(fleet);
        }
        fleet.agenda().run(WRITING_MS);
        clients.forEach(client -> client.ends = true);
        fleet.agenda().run(SETTLING_MS);

        OurMember leader =
                fleet.ours().stream()
                        .filter(ours -> ours.state().isServing())
                        .findFirst()
                        .orElseThrow();
        for (Client client : clients) {
            String held = leader.state().held().datums().get(client.key).orElseThrow().value();
            assertThat(client.acknowledged).as("seed %s", seed).hasSizeGreaterThan(10);
            assertThat(numbers(Optional.of(held)))
                    .as("seed %s, %s", seed, client.key)
                    .containsAll(client.acknowledged);
            assertThat(fleet.real())
                    .allSatisfy(member -> assertThat(member.value(client.key)).contains(held));
        }
    }

    private static void restartOneAfterTheOther(Fleet fleet) {
        long atMs = 0;
        for (RealMember member : fleet.real()) {
            atMs += 12_000 + fleet.random().nextInt(10_000);
            fleet.agenda().after(atMs, member::stop);
            atMs += 1_000 + fleet.random().nextInt(20_000);
            fleet.agenda()
                    .after(
                            atMs,
                            () -> {
                                member.start();
                                // it hears the leader before it campaigns
                                fleet.pause(member.name(), HEARD_MS);
                            });
        }
    }

    /** Adds one number after the other to a list that nobody else writes. */
    private static final class Client {

        private final Fleet fleet;
        private final List<RealMember> servers;
        private final String key;
        private final TreeSet<Integer> acknowledged = new TreeSet<>();
        private int made;
        private boolean ends;

        Client(Fleet fleet, List<RealMember> servers, String key) {
            this.fleet = fleet;
            this.servers = servers;
            this.key = key;
        }

        void write() {
            if (ends) {
                return;
            }
            int number = ++made;
            List<RealMember> running = servers.stream().filter(RealMember::runs).toList();
            RealMember server = running.get(fleet.random().nextInt(running.size()));
            List<Integer> list = numbers(server.value(key));
            list.add(number);
            server.want(key, Optional.of("{\"list\":" + list + "}"), answer -> on(answer, number));
            fleet.agenda().after(GIVE_UP_MS, () -> goOnAfter(number));
        }

        private void on(Response answer, int number) {
            if (number == made && answer instanceof Response.Wire wire && wire.status() == 200) {
                acknowledged.add(number);
            }
            fleet.agenda().after(fleet.random().nextInt(200), () -> goOnAfter(number));
        }

        private void goOnAfter(int number) {
            if (number == made) {
                write();
            }
        }
    }

    private static List<Integer> numbers(Optional<String> value) {
        List<Integer> numbers = new ArrayList<>();
        if (value.isPresent()) {
            JsonNode list = RealPeer.MAPPER.readTree(value.get()).path("list");
            if (list instanceof ArrayNode array) {
                array.forEach(number -> numbers.add(number.asInt()));
            }
        }
        return numbers;
    }
}
