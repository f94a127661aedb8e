package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.tool.upgrade.hold.ShortTokens;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints what the logins of 2,000 applications cost a server while their tokens are short. */
@InSuite(Suite.FIGURES)
@Tag("figures")
class LoginFiguresIT {
    /** An SDK has one token for naming and one for configs. */
    private static final int SESSIONS = 4_000;

    private static final Duration STOCK = Duration.ofHours(5);
    private static final int SECONDS = 30;
    private static final int CALLERS = 16;

    @Test
    void loginsOf2000Applications() throws IOException, InterruptedException {
        try (ServerCluster nacos = ReleaseServers.startWithLogins("2.5.5")) {
            NacosApi api = nacos.node(0).api();
            // Nacos hashes this password at its own cost, which is what a login pays for
            assertThat(
                            api.send(
                                            "POST",
                                            "/v1/auth/users/admin",
                                            Map.of("password", Logins.PASSWORD))
                                    .isOk())
                    .isTrue();
            ProcessHandle server = ProcessHandle.of(nacos.node(0).pid()).orElseThrow();
            measure("warm-up", new ShortTokens(Duration.ofMinutes(10), SESSIONS), api, server);
            measure("stock", new ShortTokens(STOCK, SESSIONS), api, server);
            measure("chosen", ShortTokens.choose(STOCK, SESSIONS, true), api, server);
            measure("0.6.0", new ShortTokens(ShortTokens.LEAST, SESSIONS), api, server);
        }
    }

    /** A server that cannot keep up gets fewer logins than are due. */
    private static void measure(String name, ShortTokens tokens, NacosApi api, ProcessHandle server)
            throws InterruptedException {
        AtomicInteger served = new AtomicInteger();
        ScheduledExecutorService callers = Executors.newScheduledThreadPool(CALLERS);
        Duration before = server.info().totalCpuDuration().orElseThrow();
        for (int n = 0; n < tokens.loginsPerSecond() * SECONDS; n++) {
            var unused =
                    callers.schedule(
                            () ->
                                    api.send(
                                                            "POST",
                                                            "/v1/auth/login",
                                                            Logins.clientSettings("nacos"))
                                                    .isOk()
                                            ? served.incrementAndGet()
                                            : 0,
                            (long) (n * 1000 / tokens.loginsPerSecond()),
                            TimeUnit.MILLISECONDS);
        }
        new Recorder().idle(Duration.ofSeconds(SECONDS));
        double cores =
                server.info().totalCpuDuration().orElseThrow().minus(before).toMillis()
                        / 1000.0
                        / SECONDS;
        int count = served.get();
        callers.shutdownNow();
        assertThat(callers.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        assertThat(count).isPositive();
        System.out.printf(
                "%s: tokens of %d s; %.1f logins a second due, %.1f served; %.2f cores%n",
                name,
                tokens.lifetime().toSeconds(),
                tokens.loginsPerSecond(),
                (double) count / SECONDS,
                cores);
    }
}
