package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.catamaran.registry.settings.DerivedIdentity;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs {@code upgrade secure} on servers that have Nacos's published secret. */
final class Securing {
    static final String OPTION = "secure";

    private static final String STOCK_SECRET = "SecretKey" + "0123456789".repeat(6);

    /** Each second, prints every server's answer to an anonymous read. */
    private static final String ANONYMOUS_READS =
            """
            while sleep 1; do
                for server in "${@:2}"; do
                    curl --noproxy '*' -A Catamaran-Test -sm 1 -o /dev/null -w '%{http_code}\\n' "http://$server$1"
                done
            done
            """;

    private final ClusterRun run;

    /** The headers that the servers admitted before. */
    private final List<String> oldCredentials = new ArrayList<>();

    Securing(ClusterRun run) {
        this.run = run;
    }

    private String guarded() {
        return run.row.last().startsWith("3.")
                ? "/nacos/v3/client/ns/instance/list?serviceName=any"
                : "/nacos/v1/ns/service/list?pageNo=1&pageSize=1";
    }

    private boolean needsPause() {
        return Trait.KEEPS_TOKEN_SECRET.test(run.row.last());
    }

    /** Counts the answers to a read without credentials, until the process is ended. */
    private Process readAnonymously(String path, Path answers) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("bash", "-c", ANONYMOUS_READS, "reads", path));
        command.addAll(run.servers());
        return run.asOperator(command).redirectOutput(answers.toFile()).start();
    }

    /** No caller without a login may use the admin API, or create a user. */
    static void assertAdminApiIsClosed(ClusterRun run) throws IOException {
        for (String server : run.servers()) {
            for (String call :
                    List.of(
                            "GET /v3/admin/core/cluster/node/self",
                            "GET /v2/core/cluster/node/self",
                            "POST /v3/auth/user?username=x&password=x",
                            "POST /v1/auth/users?username=x&password=x",
                            "GET /v1/auth/users?search=accurate&pageNo=1&pageSize=1")) {
                String[] words = call.split(" ", 2);
                run.softly
                        .assertThat(
                                run.curl(
                                        server,
                                        "/nacos" + words[1],
                                        "-X",
                                        words[0],
                                        "-o",
                                        "/dev/null",
                                        "-w",
                                        "%{http_code}"))
                        .as("%s at %s", call, server)
                        .isIn("403", "410");
            }
        }
    }

    /** The setting that spares the test five hours of waiting. */
    static String shortTokens(String release) {
        if (Trait.KEEPS_TOKEN_SECRET.test(release)) {
            return "nacos.plugin.auth.nacos.token.expire.seconds=120";
        }
        return "nacos.core.auth.%s.token.expire.seconds=120"
                .formatted(release.startsWith("1.") ? "default" : "plugin.nacos");
    }

    /** The driver and its journal are lost once at each of these lines of its output. */
    void play(String... kills) throws IOException {
        run.addEdits();
        findOldCredentials();
        run.softly
                .assertThat(doctor())
                .contains("a published token secret", "catamaran upgrade secure");
        run.softly
                .assertThat(run.driver.run(Map.of(), running -> {}, command()).text())
                .contains("Plan: close", "--yes");
        long from = System.currentTimeMillis();
        Path answers = run.folder.resolve("anonymous-reads.txt");
        // during a pause, only the admin API stays protected
        Process reader =
                readAnonymously(
                        needsPause() ? "/nacos/v3/admin/core/cluster/node/self" : guarded(),
                        answers);
        String output;
        try {
            for (int n = 0; n < kills.length; n++) {
                run.loseJournal(
                        Pattern.compile(Pattern.quote(kills[n])),
                        n == 0 ? command("--yes") : command("--yes", "--take-over"));
            }
            output = run.driver.expect(0, command("--yes", "--take-over")).text();
        } finally {
            reader.descendants().forEach(ProcessHandle::destroyForcibly);
            reader.destroyForcibly();
        }
        Map<String, Long> statuses =
                Files.readAllLines(answers).stream()
                        .collect(Collectors.groupingBy(status -> status, Collectors.counting()));
        run.note("anonymous reads by status: " + statuses);
        run.softly
                .assertThat(statuses)
                .as("anonymous reads")
                .containsKey("403")
                .doesNotContainKey("200");
        output.lines()
                .filter(
                        line ->
                                line.matches(
                                        "(Secured|Security|To do):.*|.*disabled for at most.*"))
                .forEach(run::note);
        run.note("securing took %d s".formatted((System.currentTimeMillis() - from) / 1000));
        run.softly.assertThat(output).doesNotContain("Security:  open: a published");
        assertOldCredentialsAreRefused();
        run.softly
                .assertThat(doctor())
                .doesNotContain("a published", "disabled authentication", "upgrade-unfinished");
        // the instances of a client whose heartbeats are refused would expire in this time
        new Recorder().idle(Duration.ofSeconds(35));
        run.judge("securing", Judge.Period.ROLL, from);
        Judge.failedCalls(Judge.Period.ROLL, run.figures().since(from)).forEach(run.softly::fail);
        Judge.missed(run.figures().since(from), 0).forEach(run.softly::fail);
        // the new secrets have 64 characters
        for (Path file : ClusterRun.filesIn(run.driver.folder())) {
            if (file.toString().matches(".*\\.(out|err)|.*/report\\.html")) {
                run.softly
                        .assertThat(Files.readString(file))
                        .as("%s", file)
                        .doesNotContainPattern("(?<![\\w+/:.-])[A-Za-z0-9+/]{64}(?![\\w+/.-])");
            }
        }
    }

    private String[] command(String... options) {
        List<String> words =
                new ArrayList<>(
                        List.of("upgrade", "secure", FILE, "--accept=callers-without-token"));
        if (needsPause()) {
            words.add("--accept=authentication-pause");
        }
        words.addAll(List.of(options));
        return words.toArray(String[]::new);
    }

    private String doctor() throws IOException {
        return run.driver
                .run(
                        Map.of(),
                        running -> {},
                        "doctor",
                        "--members",
                        String.join(",", run.servers()))
                .text();
    }

    private void findOldCredentials() throws IOException {
        List<String> candidates =
                new ArrayList<>(
                        List.of(
                                "User-Agent: Nacos-Server",
                                "serverIdentity: security",
                                "serverIdentity: serverIdentity"));
        for (byte[] key :
                List.of(
                        Base64.getDecoder().decode(STOCK_SECRET.substring(0, 68)),
                        STOCK_SECRET.getBytes(UTF_8))) {
            try {
                // it outlasts the run, so that only its signature can get it refused
                candidates.add(
                        "Authorization: Bearer "
                                + Logins.sign(
                                        key, Hosts.ADMIN, Instant.now().plus(Duration.ofHours(5))));
            } catch (GeneralSecurityException e) {
                throw new IOException(e);
            }
            candidates.add(DerivedIdentity.KEY + ": " + DerivedIdentity.value(key));
        }
        for (String header : candidates) {
            if (status(run.servers().get(0), header).equals("200")) {
                oldCredentials.add(header);
            }
        }
        run.note(
                "the servers admit "
                        + oldCredentials.stream()
                                .map(header -> header.replaceFirst(":.*", ""))
                                .toList());
        run.softly
                .assertThat(oldCredentials)
                .as("a token and an identity")
                .hasSizeGreaterThanOrEqualTo(2);
        oldCredentials.addAll(List.of("User-Agent: Nacos-Server", "Accept: */*"));
    }

    void assertOldCredentialsAreRefused() throws IOException {
        for (String server : run.servers()) {
            await(server + " to serve its administrator")
                    .atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(2))
                    .ignoreExceptions()
                    .untilAsserted(
                            () ->
                                    run.curl(
                                            server,
                                            guarded(),
                                            run.asAdmin(server, run.row.last(), "GET")));
            for (String header : oldCredentials) {
                run.softly
                        .assertThat(status(server, header))
                        .as("%s at %s", header.replaceFirst(":.*", ""), server)
                        .isEqualTo("403");
            }
        }
    }

    private String status(String server, String header) throws IOException {
        // as an argument, the identity would count as a leaked secret
        Path file = Files.writeString(run.folder.resolve("header"), header + "\n");
        return run.curl(
                server, guarded(), "-H", "@" + file, "-o", "/dev/null", "-w", "%{http_code}");
    }
}
