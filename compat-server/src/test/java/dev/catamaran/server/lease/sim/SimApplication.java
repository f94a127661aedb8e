package dev.catamaran.server.lease.sim;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.server.lease.sim.SimServer.Request;
import org.jspecify.annotations.Nullable;

/** One instance on a Nacos client: 1.x beats at a random server, 2.x holds a connection. */
final class SimApplication {
    static final long NEVER = Long.MAX_VALUE / 2;

    final InstanceKey key;
    final boolean connects;
    long registeredAt = NEVER;
    long endedAt = NEVER;
    boolean deregistered;
    long offlineSince = NEVER;

    private final SimWorld world;
    private @Nullable SimServer server;
    private String connection = "";
    private int connections;
    private boolean published;

    SimApplication(SimWorld world, InstanceKey key, boolean connects) {
        this.world = world;
        this.key = key;
        this.connects = connects;
        world.after(
                world.between(0, 3_000),
                connects ? this::watchConnection : () -> call("POST", "", world.between(0, 3), 0));
        if (connects) {
            world.after(world.between(0, 3_000), this::redo);
        }
    }

    boolean isRunning() {
        return endedAt == NEVER;
    }

    /** Tries the servers in turn, as the 1.x client does. */
    private void call(String method, String path, int first, int tried) {
        if (!isRunning() && !method.equals("DELETE")) {
            return;
        }
        Request request = Request.about(method, SimServer.INSTANCE + path, key);
        world.call(
                        null,
                        SimWorld.SEATS.get((first + tried) % 3),
                        3_000,
                        target -> target.http(request))
                .whenComplete(
                        (response, failure) -> {
                            boolean taken = response != null && response.status() == 200;
                            if (!taken && tried < 2) {
                                call(method, path, first, tried + 1);
                            } else if (method.equals("DELETE")) {
                                deregistered = taken;
                            } else if (taken && response.text().contains("20404")) {
                                call("POST", "", world.between(0, 3), 0);
                            } else {
                                registeredAt =
                                        taken ? Math.min(registeredAt, world.now) : registeredAt;
                                world.after(
                                        5_000, () -> call("PUT", "/beat", world.between(0, 3), 0));
                            }
                        });
    }

    /**
     * The 2.x client notices a killed server at once, and a stalled one after its health checks.
     */
    private void watchConnection() {
        if (!isRunning()) {
            return;
        }
        SimServer now = server;
        if (now == null
                || !now.alive
                || (now.isStalled() && world.random.nextInt(100) == 0)
                || (now instanceof SimLeaseMember member && member.draining)) {
            SimServer next = world.servers.get(world.anySeat());
            if (next != null && next.alive && !next.isStalled() && next.takesConnections()) {
                close();
                server = next;
                connection = key.ip() + "_" + ++connections;
                published = false;
                next.connect(connection);
            }
        }
        world.after(200, this::watchConnection);
    }

    private void redo() {
        if (!isRunning()) {
            return;
        }
        if (!published && server != null && server.alive && !server.isStalled()) {
            server.publish(connection, SimServer.record(key, true, true));
            published = true;
            registeredAt = Math.min(registeredAt, world.now);
        }
        world.after(3_000, this::redo);
    }

    private void close() {
        SimServer old = server;
        String id = connection;
        if (old != null) {
            old.later(5, () -> old.disconnect(id));
        }
    }

    /** Ends the application; it deregisters first unless it dies. */
    void end(boolean dies) {
        endedAt = world.now;
        if (!connects && !dies) {
            call("DELETE", "", world.between(0, 3), 0);
        } else if (!dies && server != null && server.alive && !server.isStalled()) {
            server.withdraw(connection, key);
            deregistered = true;
        }
        close();
    }

    @Override
    public String toString() {
        return "%s (%s, registered at %d, %s)"
                .formatted(
                        key,
                        connects ? "connection" : "beats",
                        registeredAt,
                        isRunning()
                                ? "running"
                                : (deregistered ? "deregistered at " : "died at ") + endedAt);
    }
}
