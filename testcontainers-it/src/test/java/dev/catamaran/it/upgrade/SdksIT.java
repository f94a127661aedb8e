package dev.catamaran.it.upgrade;

import static java.lang.System.currentTimeMillis;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.upgrade.SdkApplication.Report;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Applications on the supplied Node, Python and Go SDKs, with logins on, live through all phases,
 * the restart of a member and an outage of the companion.
 */
@InSuite(Suite.REAL_CLIENTS)
@Tag("full")
@Tag("alone")
class SdksIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration IN_EACH_PHASE = Duration.ofSeconds(15);

    /** Longer than an instance outlives its heartbeats, or its connection to a stopped member. */
    private static final Duration EXPIRY = Duration.ofSeconds(55);

    private static final Duration HEARD = Duration.ofSeconds(10);

    /** The Python SDK takes up to 10 s to check its connection, and only then moves. */
    private static final Duration HEARD_WHILE_MOVING = Duration.ofSeconds(15);

    /** How often a member copies the grants, and has a password checked. */
    private static final Duration RECHECK = Duration.ofSeconds(15);

    private static final Duration REVOKED = RECHECK.plusSeconds(3);
    private static final Map<String, String> ORDERS = Map.of("serviceName", "orders");

    private final Path evidence = Path.of("target/sdks").toAbsolutePath();
    private final SoftAssertions checks = new SoftAssertions();
    private final Recorder clock = new Recorder();
    private final List<SdkApplication> applications = new ArrayList<>();
    private final Map<String, List<Report>> listsOfMembers = new ConcurrentHashMap<>();
    private SdkCluster cluster;
    private int published;

    @Test
    void applicationsLoseNothing() throws IOException {
        List<Path> sdks = SdkApplication.supplied();
        SuppliedNacos nacos = NacosWithMember.suppliedNacos2();
        FileSystemUtils.deleteRecursively(evidence);
        try (MariaDb database = MariaDb.start();
                SdkCluster servers = new SdkCluster(nacos, database, evidence);
                Background background = new Background()) {
            cluster = servers;
            cluster.start();
            startApplications(sdks);
            long from = currentTimeMillis();
            for (ServerNode member : cluster.members().nodes()) {
                background.repeat(POLL, () -> poll(member));
            }
            passPhases();
            restartFirstMember(background);
            restartCompanion();
            checkLists(from, currentTimeMillis());
            checkThatConsumersAreCurrent();
            changePasswordAndRevokePermission();
            background.assertNoFailure();
        } finally {
            applications.forEach(SdkApplication::close);
        }
        checks.assertAll();
    }

    private void startApplications(List<Path> sdks) throws IOException {
        String first = publish();
        for (Path sdk : sdks) {
            Witness.part(sdk.getFileName().toString());
            String ip = "127.10.0." + (applications.size() + 1);
            SdkApplication one =
                    new SdkApplication(sdk, ip, cluster.members().addresses(), evidence);
            applications.add(one);
            Map<String, String> own = Map.of("dataId", one.name(), "group", "DEFAULT_GROUP");
            await(one.name() + " to start; see " + evidence)
                    .atMost(LIMIT)
                    .failFast(one.name() + " has ended; see " + evidence, () -> !one.isAlive())
                    .untilAsserted(
                            () -> {
                                assertThat(latestList(one)).contains(ip);
                                assertThat(heardAt(one, first)).isPresent();
                                assertThat(cluster.api().get("/v1/cs/configs", own).text())
                                        .isEqualTo(one.ip());
                            });
        }
        for (SdkApplication one : applications) {
            await(one.name() + " to see all instances")
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(sorted(latestList(one))).isEqualTo(live()));
        }
    }

    private void passPhases() throws IOException {
        // a member has a password checked more often while Nacos may still cache an older one
        publishFor("LEGACY", IN_EACH_PHASE.multipliedBy(2), HEARD);
        long from = currentTimeMillis();
        long before = cluster.logins();
        for (Phase phase : List.of(Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED)) {
            cluster.moveTo(phase);
            publishFor(phase.name(), IN_EACH_PHASE, HEARD);
        }
        long logins = cluster.logins() - before;
        long millis = currentTimeMillis() - from;
        figure("logins at the companion", logins + " in " + millis / 1000 + " s");
        if (applications.stream().anyMatch(SdkApplication::sendsPassword)) {
            checks.assertThat(logins)
                    .as("logins at the companion in %d ms", millis)
                    .isBetween(1L, SdkCluster.MEMBERS * (millis / RECHECK.toMillis() + 1));
        }
    }

    private void restartFirstMember(Background background) throws IOException {
        ServerNode member = cluster.members().node(0);
        AtomicBoolean exited = new AtomicBoolean();
        background.once(
                () -> {
                    exited.set(member.stop());
                    member.start();
                });
        publishFor("the restart of a member", EXPIRY, HEARD_WHILE_MOVING);
        member.awaitUp(LIMIT);
        checks.assertThat(exited).as("%s exits after SIGTERM", member).isTrue();
        long held = applications.stream().filter(SdkApplication::usesGrpc).count();
        if (held > 0) {
            checks.assertThat(Files.readAllLines(member.logs().resolve("console.log")))
                    .as("the stopped member held the gRPC clients")
                    .anyMatch(line -> line.contains("draining connections=" + held));
        }
    }

    private void restartCompanion() throws IOException {
        cluster.companion().stop();
        clock.idle(EXPIRY.minusSeconds(10));
        cluster.companion().start();
        long back = currentTimeMillis();
        long slowest = awaitHeard("the companion's return", publish(), back, HEARD);
        figure("slowest listener after the companion's return", slowest + " ms");
        publishFor("the time after the outage", IN_EACH_PHASE.plusSeconds(5), HEARD);
    }

    /** Publishes one value after another, each of which every listener must hear in time. */
    private void publishFor(String stage, Duration duration, Duration limit) throws IOException {
        long until = currentTimeMillis() + duration.toMillis();
        long slowest = 0;
        while (currentTimeMillis() < until) {
            String value = publish();
            slowest = Math.max(slowest, awaitHeard(stage, value, currentTimeMillis(), limit));
            clock.idle(Duration.ofSeconds(1));
        }
        figure("slowest listener in " + stage, slowest + " ms");
    }

    private String publish() {
        String value = "value-" + ++published;
        Map<String, String> config =
                Map.of("dataId", "orders", "group", "DEFAULT_GROUP", "content", value);
        await("a publish")
                .atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> cluster.order("POST", "/v1/cs/configs", config));
        return value;
    }

    /** Returns the milliseconds that the slowest listener took. */
    private long awaitHeard(String stage, String value, long since, Duration limit)
            throws IOException {
        long slowest = 0;
        for (SdkApplication one : applications) {
            long deadline = since + limit.toMillis();
            while (heardAt(one, value).isEmpty() && currentTimeMillis() < deadline) {
                clock.idle(Duration.ofMillis(200));
            }
            long took = heardAt(one, value).orElse(currentTimeMillis()) - since;
            checks.assertThat(took)
                    .as("ms until %s hears %s, in %s", one.name(), value, stage)
                    .isLessThan(limit.toMillis());
            slowest = Math.max(slowest, took);
        }
        return slowest;
    }

    private static Optional<Long> heardAt(SdkApplication one, String value) throws IOException {
        return one.reports("config").stream()
                .filter(report -> report.text().equals(value))
                .map(Report::millis)
                .findFirst();
    }

    /** A refusal is no list: a client asks another member. */
    private void poll(ServerNode member) {
        NacosApi.Reply reply;
        try {
            reply = member.api().get("/v1/ns/instance/list", ORDERS);
        } catch (IOException stopped) {
            return;
        }
        if (reply.isOk()) {
            listsOfMembers
                    .computeIfAbsent(member.toString(), name -> new CopyOnWriteArrayList<>())
                    .add(new Report(currentTimeMillis(), healthy(reply)));
        }
    }

    private static String healthy(NacosApi.Reply list) {
        return JsonMapper.shared()
                .readTree(list.text())
                .path("hosts")
                .valueStream()
                .filter(host -> host.path("healthy").asBoolean())
                .map(host -> host.path("ip").asString())
                .collect(joining(","));
    }

    /** Every list of a member or a consumer has each live instance exactly once. */
    private void checkLists(long from, long to) throws IOException {
        Map<String, List<Report>> observers = new ConcurrentHashMap<>(listsOfMembers);
        assertThat(observers).hasSize(SdkCluster.MEMBERS);
        for (SdkApplication one : applications) {
            observers.put(one.name(), one.reports("list"));
        }
        observers.forEach(
                (observer, all) -> {
                    List<Report> lists =
                            all.stream().filter(list -> list.millis() >= from).toList();
                    List<Report> wrong =
                            lists.stream()
                                    .filter(list -> !sorted(list.text()).equals(live()))
                                    .toList();
                    figure("lists of " + observer, lists.size() + ", wrong " + wrong.size());
                    checks.assertThat(lists.size())
                            .as("lists of %s", observer)
                            .isGreaterThan((int) ((to - from) / POLL.toMillis() / 2));
                    checks.assertThat(wrong.stream().limit(5))
                            .as("the first of %d wrong lists of %s", wrong.size(), observer)
                            .isEmpty();
                });
    }

    /** A consumer that hears nothing any more would get this far on its cached list. */
    private void checkThatConsumersAreCurrent() throws IOException {
        String ip = "127.10.1.1";
        cluster.order(
                "POST",
                "/v1/ns/instance",
                Map.of("serviceName", "orders", "ip", ip, "port", "8080"));
        for (SdkApplication one : applications) {
            checkSoon(one.name() + " sees a new instance", () -> latestList(one).contains(ip));
        }
    }

    private void changePasswordAndRevokePermission() throws IOException {
        Map<String, String> oldPassword =
                Map.of(
                        "serviceName", "orders",
                        "username", Logins.APPLICATION,
                        "password", Logins.PASSWORD);
        Map<String, String> reader =
                Map.of(
                        "serviceName",
                        "orders",
                        "accessToken",
                        Logins.awaitToken(cluster.api(), Logins.READER));
        assertThat(statuses(oldPassword)).containsOnly(200);
        assertThat(statuses(reader)).containsOnly(200);

        cluster.order(
                "PUT",
                "/v1/auth/users",
                Map.of("username", Logins.APPLICATION, "newPassword", "another-password"));
        long changed = currentTimeMillis();
        cluster.order(
                "DELETE",
                "/v1/auth/permissions",
                Map.of("role", "readers", "resource", ":*:*", "action", "r"));
        Map<String, Long> lastServed = new TreeMap<>();
        while (currentTimeMillis() < changed + RECHECK.toMillis() * 2 + 2_000) {
            long asked = currentTimeMillis() - changed;
            if (!statuses(oldPassword).stream().allMatch(status -> status == 403)) {
                lastServed.put("changed password", asked);
            }
            if (!statuses(reader).stream().allMatch(status -> status == 403)) {
                lastServed.put("revoked permission", asked);
            }
            clock.idle(POLL);
        }
        lastServed.forEach(
                (what, millis) -> {
                    figure("last call with a " + what, "after " + millis + " ms");
                    checks.assertThat(millis)
                            .as("ms for which a %s works", what)
                            .isLessThan(REVOKED.toMillis());
                });
        // tokens stay valid, as in Nacos
        List<String> withTokens =
                applications.stream()
                        .filter(one -> !one.sendsPassword())
                        .map(SdkApplication::ip)
                        .sorted()
                        .toList();
        checkSoon(
                "only the SDKs with a token keep their instances",
                () ->
                        sorted(healthy(cluster.api().get("/v1/ns/instance/list", ORDERS)))
                                .equals(withTokens));
    }

    private List<Integer> statuses(Map<String, String> parameters) throws IOException {
        List<Integer> statuses = new ArrayList<>();
        for (String member : cluster.members().addresses()) {
            try (NacosApi anonymous = new NacosApi(member)) {
                statuses.add(anonymous.get("/v1/ns/instance/list", parameters).status());
            }
        }
        return statuses;
    }

    private void checkSoon(String what, Callable<Boolean> condition) {
        try {
            await().atMost(HEARD_WHILE_MOVING).until(condition);
        } catch (ConditionTimeoutException late) {
            checks.fail("not in time: " + what);
        }
    }

    private static String latestList(SdkApplication one) throws IOException {
        List<Report> lists = one.reports("list");
        return lists.isEmpty() ? "" : lists.get(lists.size() - 1).text();
    }

    private List<String> live() {
        return applications.stream().map(SdkApplication::ip).sorted().toList();
    }

    private static List<String> sorted(String ips) {
        return Stream.of(ips.split(",", -1)).filter(ip -> !ip.isEmpty()).sorted().toList();
    }

    private static void figure(String title, String value) {
        Witness.figure(title, "supplied SDKs", value);
        System.out.println(NacosLogs.timeOfDay(currentTimeMillis()) + " " + title + ": " + value);
    }
}
