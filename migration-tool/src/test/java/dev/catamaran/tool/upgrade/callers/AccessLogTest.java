package dev.catamaran.tool.upgrade.callers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.upgrade.container.BusyBox;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.traffic.AccessLogScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the nodes' script on logs, with this machine's tools and with BusyBox. */
class AccessLogTest {
    private static final Instant NOW = Instant.parse("2025-01-02T07:00:00Z");
    private static final String READ = "GET /nacos/v1/cs/configs?group=G&dataId=";

    @TempDir private Path root;
    private String output = "";

    private static String line(String request, int status, String rest) {
        return "127.0.0.5 - - [02/Jan/2025:15:00:00 +0800] \"%s HTTP/1.1\" %d 12 3%s\n"
                .formatted(request, status, rest);
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(
                Files.createDirectories(root.resolve("my logs")).resolve(name), text);
    }

    private AccessLog read(boolean busyBox, String... lines)
            throws IOException, InterruptedException {
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve("proc/1/fd")).resolve("7"),
                file("access_log.2025-01-02.log", String.join("", lines)));
        if (busyBox) {
            output = BusyBox.in(root).text(AccessLogScript.of("/nacos"));
        } else {
            Process shell =
                    new ProcessBuilder(
                                    "sh",
                                    "-c",
                                    AccessLogScript.of("/nacos"),
                                    "sh",
                                    root + "/proc/1")
                            .redirectErrorStream(true)
                            .start();
            output = new String(shell.getInputStream().readAllBytes(), UTF_8);
            assertThat(shell.waitFor()).as(output).isZero();
        }
        return AccessLog.read(List.of("a:1"), node -> output, NOW::toEpochMilli, line -> {});
    }

    @Test
    void anOldSdkCountsAsUpdatedOnlyIfItIsSilentAndItsAddressSpeaksOnlyGrpc() {
        String sdk = "Nacos-Java-Client:v1.4.7";
        LoggedCall updated = called("127.0.0.1", sdk, 3);
        AccessLog log =
                new AccessLog(
                        List.of(
                                updated,
                                called("127.0.0.1", "curl/8.1", 3),
                                called("127.0.0.1", "Nacos-Java-Client:v1.4.1", 1),
                                called("127.0.0.2", sdk, 3),
                                called("127.0.0.3", sdk, 3)),
                        List.of(),
                        Duration.ZERO);
        List<Client> connected =
                List.of(
                        Client.of("127.0.0.1", "", true),
                        Client.of("127.0.0.2", "", true),
                        Client.of("127.0.0.2", "", false));

        assertThat(log.ofUpdatedSdks(connected, List.of(), NOW)).containsExactly(updated);
        assertThat(log.without(List.of(updated)).calls()).hasSize(4).doesNotContain(updated);
    }

    @Test
    void theConfigCallsOfAnUpdatedSdkCountAlsoWhereAMemberHasPassedThemOn() {
        List<LoggedCall> ofSdk =
                List.of(
                        called("127.0.0.2", "Nacos-Java-Client:v1.4.7", 3),
                        called("127.0.0.2", "Java/17", 3),
                        called("127.0.0.11", "Java/17", 3));
        List<LoggedCall> ofScripts =
                List.of(called("127.0.0.3", "Java/17", 3), called("127.0.0.11", "Java/21", 3));
        AccessLog log =
                new AccessLog(
                        Stream.concat(ofSdk.stream(), ofScripts.stream()).toList(),
                        List.of(),
                        Duration.ZERO);
        List<Client> connected =
                List.of(Client.of("127.0.0.2", "", true), Client.of("127.0.0.3", "", true));

        assertThat(log.ofUpdatedSdks(connected, List.of("127.0.0.11:8848"), NOW)).isEqualTo(ofSdk);
    }

    private static LoggedCall called(String address, String agent, int minutesAgo) {
        return new LoggedCall(
                "GET",
                "/v1/cs/configs",
                Map.of(),
                200,
                address,
                agent,
                Optional.of(NOW.minus(Duration.ofMinutes(minutesAgo))),
                1);
    }

    @Test
    void namesTheCallersThatWereServedWithoutAToken() throws Exception {
        read(
                false,
                line(READ + "a", 200, " curl/8.1 -"),
                line(READ + "b", 200, " Nacos-Server -"),
                line(READ + "c&accessToken=t", 200, " Wget/1.21 -"),
                line(READ + "d", 403, " python-requests/2.31 -"),
                line(READ + "e", 200, " Nacos-Java-Client:v1.4.1 -"),
                line("GET /nacos/v1/console/health/readiness", 200, " kube-probe/1.30 -"));

        assertThat(AccessLog.callersWithoutToken(output))
                .containsExactlyInAnyOrder("127.0.0.5 (curl/8.1)", "127.0.0.5 (Nacos-Server)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Nacos-Server:1.4.3", "Nacos-Server:v2.5.2", "Nacos-Server:catamaran"})
    void keepsTheSuffixThatTellsAServerFromAScript(String agent) throws Exception {
        read(false, line("GET /nacos/v1/auth/users?pageNo=1", 200, " " + agent + " -"));

        assertThat(AccessLog.callersWithoutToken(output))
                .containsExactly("127.0.0.5 (" + agent + ")");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsOnlyTheRecentCallsOfApplications(boolean busyBox) throws Exception {
        String call = line(READ + "%E4%B8%AD&tenant=public", 200, " Nacos-Java-Client:v1.4.1 -");
        file("access_log.2025-01-01.log", call.replace("02/Jan", "01/Jan"));
        Files.setLastModifiedTime(file("access_log.2020-01-01.log", call), FileTime.fromMillis(0));
        AccessLog log =
                read(
                        busyBox,
                        line(READ + "old", 200, " curl/8.1 -").replace("2025", "2024"),
                        line(READ + "own", 200, " Catamaran-Migrate -"),
                        line(READ + "peer", 200, " Nacos-Server:1.4.3 -"),
                        line(READ + "console", 200, " Mozilla/5.0 (X11) Chrome/120.0 -"),
                        line(READ + "%zz", 200, " curl/8.1 -"),
                        line("GET /nacos/v1/cs/communication/dataChange", 200, " Java/1.8.0 -"),
                        line("GET /nacos/index.php", 404, " curl/8.1 -"),
                        call.substring(0, 70) + "\n\0\0\0",
                        call.replace("\n", "\r\n"));

        assertThat(log.calls())
                .containsExactly(
                        new LoggedCall(
                                "GET",
                                "/v1/cs/configs",
                                Map.of("group", "G", "dataId", "中", "tenant", "public"),
                                200,
                                "127.0.0.5",
                                "Nacos-Java-Client:v1.4.1",
                                Optional.of(NOW),
                                2));
        assertThat(log.notes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noSecretLeavesTheNode(boolean busyBox) throws Exception {
        AccessLog log =
                read(
                        busyBox,
                        line(
                                "POST /nacos/v1/auth/login?username=SECRET&password=SECRET",
                                200,
                                " curl/8.1 -"),
                        line("POST /nacos/v1/cs/configs?content=SECRET", 200, " curl/8.1 SECRET"),
                        line(READ + "a&accessToken=SECRET", 200, " Bearer SECRET.SECRET curl/8.1"),
                        line(READ + "b?accessToken=SECRET", 404, " SECRET -"),
                        "SECRET "
                                + line(
                                        "GET /nacos/v1/ns/service/list;jsessionid=SECRET",
                                        200,
                                        " - -"));

        assertThat(log.calls()).hasSize(5);
        assertThat(output).doesNotContain("SECRET");
    }

    @Test
    void keepsTheHealthChecksOfHaproxyAndOfMonitors() throws Exception {
        String path = " /nacos/v1/console/health/readiness";
        AccessLog log =
                read(
                        false,
                        line("OPTIONS" + path, 200, " - -").replace("HTTP/1.1", "HTTP/1.0"),
                        line("GET" + path, 200, " Mozilla/5.0 (compatible) -"));

        assertThat(log.calls()).map(LoggedCall::method).containsExactlyInAnyOrder("OPTIONS", "GET");
    }

    @Test
    void aFloodOfDistinctCallsHidesNoRareOne() throws Exception {
        StringBuilder text = new StringBuilder(line(READ + "rare&tenant=z", 200, " curl/8.1 -"));
        for (int i = 0; i < 1000; i++) {
            text.append(line(READ + i + "&tenant=" + i % 2, 200, " curl/8.1 -"));
        }
        List<LoggedCall> calls = read(false, text.toString()).calls();

        assertThat(calls).hasSize(201);
        assertThat(ReadSample.of(calls).reads())
                .hasSize(ReadSample.LIMIT)
                .anyMatch(read -> read.request().parameters().containsValue("rare"));
    }

    @Test
    void noCallWithAnEffectIsReplayed() throws Exception {
        AccessLog log =
                read(
                        false,
                        line("GET /nacos/v2/core/loader/reloadCurrent?count=0", 200, " curl/8.1 -"),
                        line("DELETE /nacos/v1/cs/configs?dataId=a", 200, " curl/8.1 -"),
                        line(READ + "&export=true", 200, " curl/8.1 -"),
                        line(
                                "GET /nacos/v1/ns/instance/list?serviceName=s&udpPort=5",
                                200,
                                " curl/8.1 -"));

        assertThat(log.calls()).hasSize(4);
        assertThat(ReadSample.of(log.calls()).reads())
                .map(ReadSample.Read::request)
                .filteredOn(ReadRequest::canBeReplayed)
                .map(ReadRequest::path)
                .containsExactly("/v1/ns/instance/list");
    }

    @Test
    void withoutUserAgentsOnlyTheRoutesOfSdksCount() throws Exception {
        AccessLog log =
                read(
                        false,
                        line(READ + "a", 200, ""),
                        line(READ + "b&replay=CATAMARAN_UPGRADE", 200, ""),
                        line(READ + "&search=blur", 200, ""),
                        line("GET /nacos/v1/console/namespaces", 200, ""));

        assertThat(log.calls()).map(call -> call.parameters().get("dataId")).containsExactly("a");
        assertThat(log.notes()).singleElement().asString().contains("no user agents");
    }

    @Test
    void allGapsShareOneNote() throws Exception {
        read(false, "200;/nacos/v1/cs/configs;GET\n");
        AccessLog.Source source =
                node ->
                        switch (node) {
                            case "a:1" -> output;
                            case "b:1" -> "Welcome!\n";
                            default -> throw new IOException("no awk");
                        };

        assertThat(
                        AccessLog.read(List.of("a:1", "b:1", "c:1"), source, () -> 0, line -> {})
                                .notes())
                .singleElement()
                .asString()
                .contains("unknown pattern", "at b:1, no access log was found", "no awk");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsTheFlagsOfNamingWritesAndTheErrorForAnAbsentService(boolean busyBox)
            throws Exception {
        String edit = "PUT /nacos/v1/ns/instance?ip=127.0.0.2&metadata=SECRET&serviceName=";
        StringBuilder text =
                new StringBuilder(line(edit + "rare&enabled=false", 200, " curl/8.1 -"));
        for (int i = 0; i < 200; i++) {
            text.append(line(edit + i + "&enabled=true", 200, " curl/8.1 -"));
        }
        text.append(line("GET /nacos/v1/ns/service?serviceName=absent", 500, " deploy/1 -"));

        assertThat(read(busyBox, text.toString()).calls())
                .map(LoggedCall::text)
                .contains(
                        "PUT /v1/ns/instance {enabled=false, serviceName=rare} 200 curl/8.1",
                        "GET /v1/ns/service {serviceName=absent} 500 deploy/1");
        assertThat(output).doesNotContain("SECRET");
    }

    @Test
    void keepsEveryParameterThatSelectsAHandler() throws Exception {
        List<String> selectors = GeneratedDifferences.selectors();
        String[] lines =
                selectors.stream()
                        .map(
                                name ->
                                        line(
                                                "POST /nacos/v1/cs/configs?" + name + "=x",
                                                200,
                                                " curl/8.1 -"))
                        .toArray(String[]::new);

        assertThat(read(false, lines).calls())
                .flatMap(call -> call.parameters().keySet())
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(selectors);
    }

    @Test
    void aServerThatWasStartedInTheRootFolderIsNotToldToTurnTheLogOn() throws Exception {
        Path process = Files.createDirectories(root.resolve("proc/1/fd")).getParent();
        Files.createSymbolicLink(process.resolve("cwd"), Path.of("/"));
        Process shell =
                new ProcessBuilder(
                                "sh", "-c", AccessLogScript.of("/nacos"), "sh", process.toString())
                        .start();
        String text = new String(shell.getInputStream().readAllBytes(), UTF_8);
        Files.delete(process.resolve("cwd"));

        assertThat(AccessLog.read(List.of("a:1", "b:1"), node -> text, () -> 0, line -> {}).notes())
                .singleElement()
                .asString()
                .contains("at every server, ", "server.tomcat.basedir")
                .doesNotContain("accesslog.enabled");
    }

    @Test
    void subscribersAreKnownByTheirSdkAndProvidersAreCountedOnce() throws Exception {
        String list = "GET /nacos/v1/ns/instance/list?serviceName=a&udpPort=";
        AccessLog log =
                read(
                        false,
                        line(list + "30001", 200, " Nacos-C-Client:v1.0.21 -"),
                        line(list + "30002", 200, " Nacos-C-Client:v1.0.21 -"),
                        line(list + "0", 200, " Nacos-Go-Client:v1.1.4 -"),
                        line("PUT /nacos/v1/ns/instance/beat", 200, " Nacos-C-Client:v1.0.21 -"));
        Client sdk = Client.of("127.0.0.5", "Nacos-C-Client:v1.0.21", false);
        Client listener = Client.of("127.0.0.7", "", false);

        assertThat(log.calls()).hasSize(3);
        assertThat(ReadSample.of(log.calls()).subscribers())
                .containsExactly("Nacos-C-Client:v1.0.21");
        assertThat(
                        log.identify(
                                List.of(sdk, Client.of("127.0.0.6", "", false), listener),
                                Set.of("127.0.0.6")))
                .containsExactly(sdk, listener);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogVouchesForScriptsOnlyIfItReachesBackDaysAtEveryServer(boolean busyBox)
            throws Exception {
        String beat = line("PUT /nacos/v1/ns/instance/beat", 200, " Nacos-Java-Client:v1.4.1 -");
        assertThat(read(busyBox, beat).whyScriptsMayBeMissing().orElseThrow()).contains("3 days");
        String young = output;

        root = Files.createDirectory(root.resolve("second"));
        file("access_log.2024-12-29.log", beat.replace("02/Jan/2025", "29/Dec/2024"));
        assertThat(read(busyBox, beat).whyScriptsMayBeMissing()).isEmpty();

        for (String other :
                List.of(young, "none\tcontainer", output.replaceFirst("since\t.*", "since\t"))) {
            AccessLog both =
                    AccessLog.read(
                            List.of("a:1", "b:1"),
                            node -> node.equals("a:1") ? output : other,
                            NOW::toEpochMilli,
                            line -> {});
            assertThat(both.whyScriptsMayBeMissing()).as(other).isPresent();
        }
    }
}
