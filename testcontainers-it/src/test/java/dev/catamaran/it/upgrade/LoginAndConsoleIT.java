package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.upgrade.AccessTable.Caller;
import dev.catamaran.it.upgrade.AccessTable.Difference;
import dev.catamaran.it.upgrade.AccessTable.Request;
import dev.catamaran.it.upgrade.AccessTable.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** With logins on, a member lets in whom Nacos lets in, and Nacos's console works through it. */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LoginAndConsoleIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<NacosWithMember> started = new ArrayList<>();

    /** Starts the servers in the first test, so that a test can say that it is not run. */
    private NacosWithMember servers() throws IOException {
        if (started.isEmpty()) {
            started.add(
                    new NacosWithMember("login-and-console", server -> server, OurCluster.kind()));
            started.get(0).start();
        }
        return started.get(0);
    }

    @AfterAll
    void stopServers() throws IOException {
        for (NacosWithMember servers : started) {
            servers.close();
        }
    }

    @Test
    void aMemberGivesTheVerdictsOfNacos() throws IOException, GeneralSecurityException {
        NacosWithMember servers = servers();
        servers.publish(AccessTable.CONFIG, "first");
        Map<Caller, Map<String, String>> callers = callers(servers);
        List<String> table = new ArrayList<>(List.of("columns: " + callers.keySet()));
        List<String> wrong = new ArrayList<>();
        try {
            for (Route route : AccessTable.routes(servers.nacos().address())) {
                List<Integer> atNacos = statuses(servers.nacos(), route, callers);
                compare(
                        route.method() + " " + route.target(),
                        atNacos,
                        statuses(servers.member(), route, callers),
                        table,
                        wrong);
            }
            for (Request request : AccessTable.requests(servers.nacos().address())) {
                List<Integer> atNacos = statuses(servers.nacos(), request, callers);
                compare(
                        "gRPC " + request.type(),
                        atNacos,
                        statuses(servers.member(), request, callers),
                        table,
                        wrong);
            }
            for (Difference difference : AccessTable.DIFFERENCES) {
                Route route = difference.route();
                List<Integer> atMember = statuses(servers.member(), route, callers);
                String row =
                        "%s %s differs, as %s: Nacos %s, member %s"
                                .formatted(
                                        route.method(),
                                        route.target(),
                                        difference.why(),
                                        statuses(servers.nacos(), route, callers),
                                        atMember);
                table.add(row);
                if (!atMember.equals(
                        Stream.of(Caller.values())
                                .map(caller -> difference.allowed().contains(caller) ? 200 : 403)
                                .toList())) {
                    wrong.add(row);
                }
            }
        } finally {
            table.add(wrong.size() + " rows are wrong");
            wrong.forEach(row -> table.add("WRONG " + row));
            Files.write(servers.evidence().resolve("access-table.txt"), table);
        }
        assertThat(wrong)
                .as("statuses for %s; see %s", callers.keySet(), servers.evidence())
                .isEmpty();
    }

    /** A row that serves nobody at Nacos is a wrong call, and would prove nothing. */
    private static void compare(
            String call,
            List<Integer> atNacos,
            List<Integer> atMember,
            List<String> table,
            List<String> wrong) {
        String row = "%s: Nacos %s, member %s".formatted(call, atNacos, atMember);
        table.add(row);
        if (!atNacos.equals(atMember) || !atNacos.contains(200)) {
            wrong.add(row);
        }
    }

    /** The headers by which each caller identifies itself. */
    private static Map<Caller, Map<String, String>> callers(NacosWithMember servers)
            throws GeneralSecurityException {
        NacosApi nacos = servers.nacos().api();
        Instant now = Instant.now();
        Map<Caller, Map<String, String>> callers = new EnumMap<>(Caller.class);
        callers.put(Caller.NONE, Map.of());
        callers.put(
                Caller.EXPIRED, token(servers.logins().sign(Logins.ADMIN, now.minusSeconds(3600))));
        callers.put(Caller.FORGED, token(new Logins().sign(Logins.ADMIN, now.plusSeconds(3600))));
        callers.put(Caller.READ_ONLY, token(Logins.awaitToken(nacos, Logins.READER)));
        callers.put(Caller.OTHER_NAMESPACE, token(Logins.awaitToken(nacos, Logins.NEIGHBOUR)));
        callers.put(Caller.READ_WRITE, token(Logins.awaitToken(nacos, Logins.APPLICATION)));
        // signed like the two above, which are thus refused for their expiry and secret alone
        callers.put(
                Caller.ADMIN, token(servers.logins().sign(Logins.ADMIN, now.plusSeconds(3600))));
        callers.put(Caller.MEMBER, Map.ofEntries(Logins.IDENTITY));
        return callers;
    }

    private static Map<String, String> token(String token) {
        return Map.of("accessToken", token);
    }

    private static List<Integer> statuses(
            ServerNode server, Route route, Map<Caller, Map<String, String>> callers)
            throws IOException {
        List<Integer> statuses = new ArrayList<>();
        try (NacosApi api = new NacosApi(server.address())) {
            for (Map.Entry<Caller, Map<String, String>> caller : callers.entrySet()) {
                Map<String, String> parameters =
                        route.parameters(
                                value -> value.replace(AccessTable.CALLER, caller.getKey().name()));
                statuses.add(
                        api.send(route.method(), route.path(), parameters, caller.getValue())
                                .status());
            }
        }
        return statuses;
    }

    private static List<Integer> statuses(
            ServerNode server, Request request, Map<Caller, Map<String, String>> callers) {
        try (GrpcConnection connection = new GrpcConnection(server.address(), request.module())) {
            return callers.values().stream()
                    .map(headers -> connection.send(request.type(), request.fields(), headers))
                    .toList();
        }
    }

    @Test
    void theDashboardTakesOnlyAnAdminsLogin() throws IOException {
        if (!Browser.isInstalled()) {
            NacosWithMember.notRun("chromium and chromedriver are not both on the PATH");
        }
        NacosWithMember servers = servers();
        try (Browser browser = new Browser(servers.evidence())) {
            browser.startSession();
            browser.open("http://" + servers.member().address() + "/catamaran/");
            logIn(browser, Logins.READER);
            browser.awaitElement("//*[@id='login-problem'][contains(., 'admin')]");
            logIn(browser, Logins.ADMIN);
            browser.awaitElement("//*[@id='members']//td[contains(., 'this member')]");
        }
    }

    private static void logIn(Browser browser, String user) {
        browser.type("//*[@id='user']", user);
        browser.type("//*[@id='password']", Logins.PASSWORD);
        browser.click("//*[@id='login']/button");
    }

    @Test
    void theConsoleWorksThroughAMember() throws IOException {
        if (!Browser.isInstalled()) {
            NacosWithMember.notRun(
                    "chromium and chromedriver are not both on the PATH; install them (Debian:"
                            + " apt-get install chromium chromium-driver)");
        }
        NacosWithMember servers = servers();
        Path evidence = servers.evidence();
        servers.publish("orders.properties", "timeout=1");
        List<String> done = new ArrayList<>();
        try (NacosClient client =
                        NacosClient.connect(
                                "2.5.2",
                                List.of(servers.member().address()),
                                evidence.resolve("client"),
                                Logins.clientSettings(Logins.APPLICATION));
                Browser browser = new Browser(evidence)) {
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(() -> client.registerEphemeral("orders", "127.10.0.1", 8080));
            client.subscribe("orders");
            browser.startSession();
            try {
                useConsole(browser, servers, done);
            } catch (IOException | RuntimeException | AssertionError failure) {
                done.add("FAILED, see failure.png: " + failure);
                browser.screenshot(evidence.resolve("failure.png"));
                throw failure;
            }
        } finally {
            Files.write(evidence.resolve("console.txt"), done);
        }
    }

    private static void useConsole(Browser browser, NacosWithMember servers, List<String> done)
            throws IOException {
        String console = "http://" + servers.member().address() + "/nacos/#/";
        browser.open(console + "login");
        browser.type("//input[@id='username']", Logins.ADMIN);
        browser.type("//input[@id='password']", Logins.PASSWORD);
        browser.click(button("Submit"));
        browser.awaitElement(cell("orders.properties"));
        browser.screenshot(servers.evidence().resolve("console-configs.png"));
        done.add("logged in and saw the configs");

        browser.open(
                console + "configeditor?dataId=orders.properties&group=DEFAULT_GROUP&namespace=");
        browser.awaitElement(
                "//*[@id='container']//*[contains(@class,'view-line')][contains(.,'timeout=1')]");
        browser.execute("window.monaco.editor.getModels().slice(-1)[0].setValue('timeout=2')");
        browser.click("//*[contains(@class,'button-list')]" + button("Publish"));
        browser.awaitElement("//*[@role='dialog']//*[contains(@class,'CodeMirror-merge')]");
        browser.click("//*[@role='dialog']" + button("Publish"));
        await("the edited config")
                .atMost(LIMIT)
                .until(
                        () -> NacosWithMember.read(servers.nacos(), "orders.properties").text(),
                        "timeout=2"::equals);
        done.add("edited a config");

        browser.open(console + "serviceManagement?namespace=");
        browser.awaitElement(cell("orders"));
        browser.screenshot(servers.evidence().resolve("console-services.png"));
        done.add("saw the services");

        browser.open(console + "subscriberList?name=orders&groupName=DEFAULT_GROUP&namespace=");
        browser.awaitElement("//td[contains(.,'Nacos-Java-Client')]");
        done.add("saw the subscriber");

        browser.open(console + "serviceDetail?name=orders&groupName=DEFAULT_GROUP");
        assertThat(instances(servers)).contains("127.10.0.1");
        browser.click(button("Offline"));
        browser.awaitElement(button("Online"));
        await("the instance to leave the list")
                .atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(instances(servers))
                                        .contains("hosts")
                                        .doesNotContain("127.10.0.1"));
        browser.screenshot(servers.evidence().resolve("console-instance.png"));
        done.add("took an instance offline");
    }

    private static String instances(NacosWithMember servers) throws IOException {
        return servers.member()
                .api()
                .get("/v1/ns/instance/list", Map.of("serviceName", "orders"))
                .text();
    }

    private static String button(String label) {
        return "//button[normalize-space(.)='" + label + "']";
    }

    private static String cell(String text) {
        return "//td[normalize-space(.)='" + text + "']";
    }
}
