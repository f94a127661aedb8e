package dev.catamaran.tool.config;

import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.UnreachableException;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.Item.Kind;
import dev.catamaran.tool.model.config.Namespace;
import dev.catamaran.tool.model.config.Release;
import dev.failsafe.RateLimiter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Writes the namespaces, betas and configs of a plan through the target's API. */
final class ConfigWriter {

    /** A target that refuses so many writes will refuse the rest. */
    private static final int MAX_FAILURES = 50;

    final Findings.Collector<String> failures = new Findings.Collector<>();
    final AtomicLong written = new AtomicLong();

    private final ConfigClient client;
    private final int parallel;
    private final Snapshot source;
    private final ConfigPlan plan;
    private final @Nullable RateLimiter<Object> limiter;

    /**
     * @param perSecond most writes begun per second; 0 is no limit
     */
    ConfigWriter(
            ConfigClient client, int parallel, Snapshot source, ConfigPlan plan, int perSecond) {
        this.client = client;
        this.parallel = parallel;
        this.source = source;
        this.plan = plan;
        this.limiter =
                perSecond == 0
                        ? null
                        : RateLimiter.smoothBuilder(perSecond, Duration.ofSeconds(1)).build();
    }

    /**
     * Writes the items of one kind. A write that the target refuses is added to {@link #failures}.
     *
     * @throws IOException if the target or the job's claim is lost
     */
    void write(Kind kind, ConfigMigration.Guard guard, Progress progress) throws IOException {
        Map<String, Boolean> writes = plan.writes(kind);
        Workers.forEach(
                writes.keySet(),
                parallel,
                key -> source.size(kind, key),
                key -> {
                    if (failures.count() < MAX_FAILURES) {
                        awaitPermit();
                        guard.check();
                        attempt(
                                new Change(
                                        plan.wanted(kind, key), writes.getOrDefault(key, false)));
                        progress.advanced(1);
                    }
                });
    }

    private void awaitPermit() throws InterruptedIOException {
        try {
            if (limiter != null) {
                limiter.acquirePermit();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private void attempt(Change change) throws IOException {
        try {
            if (send(change)) {
                written.incrementAndGet();
            } else {
                failures.add(
                        change.item().label()
                                + ": another content was published at the target meanwhile, and"
                                + " was kept");
            }
        } catch (UnreachableException | RefusedException e) {
            throw e;
        } catch (IOException e) {
            failures.add(change.item().label() + ": " + e.getMessage());
        }
    }

    private boolean send(Change change) throws IOException {

        if (change.item() instanceof Namespace namespace) {
            if (change.replaces()) {
                client.namespaces().update(namespace);
            } else {
                client.namespaces().create(namespace);
            }
            return true;
        }
        if (change.item() instanceof Config config) {
            Optional<String> expected = plan.expectedMd5(config);
            if (expected.isPresent()) {
                return client.publishIf(config, expected.get());
            }
        }
        client.publish((Release) change.item());
        return true;
    }
}
