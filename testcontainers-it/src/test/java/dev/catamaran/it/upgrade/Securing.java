package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.catamaran.registry.settings.DerivedIdentity;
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

/** Runs {@code upgrade secure} on servers that have Nacos's published secret. */
final class Securing {
    static final String OPTION = "secure";

    private static final String STOCK_SECRET = "SecretKey" + "0123456789".repeat(6);
    private static final String PROTECTED = "/nacos/v1/ns/service/list?pageNo=1&pageSize=1";

    private final ClusterRun run;

    /** The headers that the servers admitted before. */
    private final List<String> oldCredentials = new ArrayList<>();

    Securing(ClusterRun run) {
        this.run = run;
    }

    /** The setting that spares the test five hours of waiting. */
    static String shortTokens(String release) {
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
        for (int n = 0; n < kills.length; n++) {
            run.loseJournal(
                    Pattern.compile(Pattern.quote(kills[n])),
                    n == 0 ? command("--yes") : command("--yes", "--take-over"));
        }
        String output = run.driver.expect(0, command("--yes", "--take-over")).text();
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

    private static String[] command(String... options) {
        List<String> words =
                new ArrayList<>(
                        List.of("upgrade", "secure", FILE, "--accept=callers-without-token"));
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
                new ArrayList<>(List.of("User-Agent: Nacos-Server", "serverIdentity: security"));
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
                                            PROTECTED,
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
                server, PROTECTED, "-H", "@" + file, "-o", "/dev/null", "-w", "%{http_code}");
    }
}
