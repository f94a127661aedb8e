package dev.catamaran.server.boot;

import dev.catamaran.server.lease.LeaseBatch;
import dev.catamaran.server.lease.LeaseTransport;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends lease batches to the other members without the clients' heartbeats. */
record BeatDroppingTransport(LeaseTransport transport) implements LeaseTransport {

    @Override
    public CompletableFuture<LeaseBatch.Reply> send(String member, LeaseBatch batch) {
        return transport.send(
                member,
                new LeaseBatch(
                        batch.sender(),
                        batch.clock(),
                        batch.wallMs(),
                        batch.leases(),
                        List.of(),
                        batch.overrides(),
                        batch.unconfirmed(),
                        batch.digests(),
                        batch.fetchFrom()));
    }
}
