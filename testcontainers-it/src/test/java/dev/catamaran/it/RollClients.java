package dev.catamaran.it;

import dev.catamaran.it.server.ServerNode;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The clients of a rolling upgrade. A 1.4 server writes the whole list of each service that it
 * takes for its own, and just after one has gone the other two disagree whose that is. The one
 * client that was measured met the race five times in five minutes; these write at all members at
 * once.
 */
final class RollClients implements AutoCloseable {

    /** Their hashes have every remainder by three members and by two. */
    private final List<Registrations> services =
            IntStream.range(0, 6).mapToObj(n -> new Registrations("wr-" + n)).toList();

    /** From now on each service is written through each member. */
    void start(List<ServerNode> nodes) {
        for (Registrations service : services) {
            nodes.forEach(node -> service.goRound(List.of(node)));
        }
    }

    List<Registrations> each() {
        return services;
    }

    int acknowledged() {
        return services.stream().mapToInt(Registrations::acknowledged).sum();
    }

    /** Ends with the writes that are under way. */
    void stop() {
        services.forEach(Registrations::stop);
    }

    @Override
    public void close() {
        stop();
    }
}
