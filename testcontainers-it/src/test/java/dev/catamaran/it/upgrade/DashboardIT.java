package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The dashboard of three members, in headless Chromium. */
@InSuite(Suite.TOOLS)
@Tag("full")
class DashboardIT {

    private final Path evidence = Path.of("target", "dashboard").toAbsolutePath();

    @Test
    void showsTheClusterAndTurnsRedWhenSomethingIsWrong() throws IOException {
        assumeTrue(
                Boolean.getBoolean("require.programs") || Browser.isInstalled(),
                "needs chromium and chromedriver on the PATH");
        try (ServerCluster cluster = OurCluster.started(OurCluster.kind());
                Browser browser = new Browser(Files.createDirectories(evidence))) {
            NacosApi api = cluster.node(0).api();
            String page = "http://" + api.address() + "/catamaran/";
            OurCluster.climb(cluster.addresses(), Phase.MIRRORING);
            browser.startSession();
            browser.open(page);

            showsGraphsAndClients(browser, api);
            browser.awaitElement(verdict("good", "All is well"));
            browser.awaitElement("//*[@id='forward']//p[.='JRAFT: Ready when you order it']");
            browser.awaitElement("//*[@id='back']//p[.='LEGACY: Ready when you order it']");
            browser.awaitElement("//*[@id='forward'][not(contains(., 'LEGACY'))]");
            browser.resize(1200, 1750);
            browser.screenshot(evidence.resolve("dashboard.png"));
            findsWhatAReadyMemberHides(browser);

            assertThat(api.post("/catamaran/v1/hold", "{\"reason\":\"<b>audit</b>\"}").isOk())
                    .isTrue();
            browser.awaitElement(
                    verdict("warn", "Needs attention") + "[contains(., '<b>audit</b>')]");

            cluster.node(2).kill();
            browser.awaitElement(
                    verdict("bad", "Something is wrong")
                            + "[contains(., '"
                            + cluster.node(2).address()
                            + "')]");
            readsInChineseOnAPhone(browser, page);

            cluster.node(0).kill();
            browser.awaitElement(verdict("bad", "出现问题") + "//*[@data-rule='no-answer']");
        }
    }

    private static void showsGraphsAndClients(Browser browser, NacosApi api) throws IOException {
        for (int port = 1; port <= 5; port++) {
            for (String kind : new String[] {"false", "true"}) {
                Map<String, String> instance =
                        Map.of(
                                "serviceName",
                                "ephemeral-" + kind,
                                "ip",
                                "127.0.0.9",
                                "port",
                                Integer.toString(port),
                                "ephemeral",
                                kind,
                                "metadata",
                                "{\"preserved.ip.delete.timeout\":\"170000\",\"preserved.heart.beat.timeout\":\"170000\"}");
                await().atMost(Duration.ofMinutes(1))
                        .until(
                                () -> api.send("POST", "/v1/ns/instance", instance).text(),
                                "ok"::equals);
            }
            api.send(
                    "GET",
                    "/v1/ns/instance/list",
                    Map.of(
                            "serviceName",
                            "ephemeral-true",
                            "udpPort",
                            "9",
                            "clientIP",
                            "127.0.0.1"),
                    Map.of("User-Agent", "Nacos-Java-Client:v1.4.7"));
            browser.awaitElement(
                    "//*[@id='instances-graph'][contains(., 'persistent %d') and contains(., 'ephemeral %<d')]"
                            .formatted(port));
        }
        browser.awaitElement("//*[@id='clients']//td[contains(., 'v1.4.7')]");
        for (String graph : new String[] {"instances", "lag", "latency"}) {
            browser.awaitElement(
                    "//*[@id='" + graph + "-graph']//*[name()='path'][contains(@d, 'L')]");
        }
    }

    /** Gives the page's verdict this member's answers, with one field changed at a time. */
    private static void findsWhatAReadyMemberHides(Browser browser) {
        browser.execute(
                """
                return (async () => {
                  const { findProblems } = await import('/catamaran/verdict.js');
                  const { rule } = await import('/catamaran/page.js');
                  const status = await (await fetch('/catamaran/v1/status')).json();
                  const changes = {
                    'mirror-stalled': { mirror: { lagMs: 31000 } },
                    'record-hidden': { recordProblems: { count: 1, records: [{ rule: 'record-unreadable' }] } },
                    'never-balancing': { recordProblems: { count: 1, records: [{ rule: 'record-too-large' }] } }
                  };
                  for (const [id, change] of Object.entries(changes)) {
                    const [worst] = findProblems({ status: { ...status, ...change }, reasons: [], preflight: [], metrics: [] });
                    if (worst.rule !== id || rule(id).level !== 'bad') throw new Error(id + ' is not red');
                  }
                })();
                """);
    }

    private void readsInChineseOnAPhone(Browser browser, String page) throws IOException {
        browser.resize(390, 2400);
        browser.open(page + "?lang=zh");
        browser.awaitElement(verdict("bad", "出现问题"));
        browser.execute(
                """
                const root = document.documentElement;
                if (root.clientWidth > 390 || root.scrollWidth > root.clientWidth) throw new Error('wider than the screen');
                document.querySelectorAll('code').forEach((command) => command.remove());
                const english = document.querySelector('main').innerText.match(/\\b[a-z]+ [a-z]+ [a-z]+\\b/);
                if (english) throw new Error('English: ' + english[0]);
                """);
        browser.screenshot(evidence.resolve("phone.png"));
    }

    private static String verdict(String level, String title) {
        return "//*[@id='verdict'][contains(@class, '%s')][h2='%s']".formatted(level, title);
    }
}
