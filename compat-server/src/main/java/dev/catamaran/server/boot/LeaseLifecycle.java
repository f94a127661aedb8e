package dev.catamaran.server.boot;

import dev.catamaran.server.client.ConnectionDrain;
import dev.catamaran.server.lease.LeaseNode;
import dev.catamaran.server.member.report.MemberReporter;
import org.springframework.context.SmartLifecycle;

/**
 * Announces the member and loads the leases after the HTTP port has opened, and drains the clients
 * before it closes. Nacos servers forward their clients' calls to a member from its first report
 * on.
 */
final class LeaseLifecycle implements SmartLifecycle {
    private final MemberReporter reporter;
    private final LeaseNode node;
    private final ConnectionDrain drain;
    private volatile boolean running;

    LeaseLifecycle(MemberReporter reporter, LeaseNode node, ConnectionDrain drain) {
        this.reporter = reporter;
        this.node = node;
        this.drain = drain;
    }

    @Override
    public void start() {
        reporter.start();
        node.start();
        running = true;
    }

    @Override
    public void stop() {
        try {
            drain.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        node.stopTimers();
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Above the web server and its graceful shutdown: last to start, first to stop. */
    @Override
    public int getPhase() {
        return Integer.MAX_VALUE;
    }
}
