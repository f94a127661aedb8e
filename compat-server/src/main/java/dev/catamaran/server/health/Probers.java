package dev.catamaran.server.health;

import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.NameRules;
import dev.catamaran.server.health.Evidence.Verdict;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** All ways to knock, each chosen by what the instance's cluster wants. */
final class Probers implements AutoCloseable {

    /** For what can only block: databases, and names that must be looked up. */
    private static final int WORKERS = 4;

    private static final int MOST_WAITING = 256;

    /** What is turned into an address without asking anybody. */
    private static final Pattern NUMERIC = Pattern.compile("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

    private final ThreadPoolExecutor workers;
    private final Prober tcp;
    private final Prober http;
    private final MysqlProber mysql;

    Probers(ThreadFactory threads) {
        this.workers =
                new ThreadPoolExecutor(
                        WORKERS,
                        WORKERS,
                        10,
                        TimeUnit.SECONDS,
                        new ArrayBlockingQueue<>(MOST_WAITING),
                        threads);
        workers.allowCoreThreadTimeOut(true);
        this.tcp = new TcpProber(threads);
        this.http = new HttpProber(threads);
        this.mysql = new MysqlProber(workers);
    }

    /** Checks once; as {@link Prober#probe}, but also finds where the instance is. */
    CompletableFuture<Evidence> probe(CheckTarget target) {
        if (!NameRules.isPort(target.port())) {
            return CompletableFuture.completedFuture(
                    new Evidence(Verdict.BAD, 0, target.port() + " is no port"));
        }
        String ip = target.host();
        if (NUMERIC.matcher(ip).matches()) {
            return probeAt(target, ip);
        }
        try {
            return CompletableFuture.supplyAsync(() -> probeAt(target, ip), workers)
                    .thenCompose(evidence -> evidence);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(
                    new Evidence(Verdict.NOT_ASKED, 0, "too many checks wait"));
        }
    }

    private CompletableFuture<Evidence> probeAt(CheckTarget target, String ip) {
        try {
            return prober(target.checker()).probe(target, InetAddress.getByName(ip));
        } catch (UnknownHostException e) {
            return CompletableFuture.completedFuture(
                    new Evidence(Verdict.BAD, 0, "unknown host " + ip));
        }
    }

    /** Releases what was kept for instances that are no longer checked. Never blocks. */
    void closeIdle() {
        try {
            workers.execute(mysql::closeIdle);
        } catch (RejectedExecutionException busy) {
            // the next call does it
        }
    }

    private Prober prober(HealthChecker checker) {
        if (checker instanceof HealthChecker.Http) {
            return http;
        }
        return checker instanceof HealthChecker.Mysql ? mysql : tcp;
    }

    @Override
    public void close() {
        tcp.close();
        http.close();
        mysql.close();
        workers.shutdownNow();
    }
}
