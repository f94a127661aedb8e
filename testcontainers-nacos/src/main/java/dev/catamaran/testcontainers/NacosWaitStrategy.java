package dev.catamaran.testcontainers;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;

/** Repeats the {@link ReadinessProbe}, and gives up as soon as the server has failed. */
final class NacosWaitStrategy extends AbstractWaitStrategy {
    private static final long PAUSE_MS = 500;

    private final NacosContainer server;

    NacosWaitStrategy(NacosContainer server) {
        this.server = server;
    }

    @Override
    protected void waitUntilReady() {
        long began = System.nanoTime();
        while (true) {
            try {
                new ReadinessProbe(server.getHttpUrl(), server.getPassword()).run();
                return;
            } catch (IOException notReady) {
                // after a failed start, threads can keep the process alive
                if (!server.isRunning() || server.getLogs().contains("Nacos failed to start")) {
                    throw new ContainerLaunchException("the server has failed");
                }
                if (System.nanoTime() - began > startupTimeout.toNanos()) {
                    throw new ContainerLaunchException(
                            "it was not ready within "
                                    + startupTimeout.toMillis() / 1000
                                    + " s ("
                                    + notReady.getMessage()
                                    + "). On a slow machine, raise withStartupTimeout");
                }
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ContainerLaunchException("the wait was interrupted");
            }
        }
    }
}
