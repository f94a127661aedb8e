package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.HostsDriver.FILE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.upgrade.Observation.Kind;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One test on a real cluster of any platform: applications, driver, judges and evidence. */
abstract class ClusterRun {

    /** The start of the token secret that Nacos ships up to 1.4.4. */
    static final String TOKEN_SECRET = "SecretKey0123456789";

    private static final Duration REQUEST_LIMIT = Duration.ofMinutes(10);
    private static final Duration UNDO_LIMIT = Duration.ofSeconds(30);

    /** Is asked once the driver has ended. */
    interface Harm {
        /** When a planted fault took effect; {@link Recording#NEVER} if it did not. */
        long began() throws IOException;
    }

    final SoftAssertions softly = new SoftAssertions();
    final Path folder;
    final HostsDriver driver;

    private final boolean logins;
    private final List<String> notes = new ArrayList<>();
    private final List<Observation> observations = new ArrayList<>();
    private List<String> servers = List.of();
    private long bytesRead;
    private Process applications;
    private ProcessArguments arguments;

    /** Empties the folder, so nothing of an earlier run may still run in it. */
    ClusterRun(Path folder, boolean logins) throws IOException {
        this.folder = folder;
        this.logins = logins;
        Hosts.execute(new ProcessBuilder("rm", "-rf", "--one-file-system", folder.toString()));
        driver = new HostsDriver(this::asOperator, folder, logins, this::note);
        NacosClient.fetch(WholeUpgradeIT.CLIENT_1);
        NacosClient.fetch(WholeUpgradeIT.CLIENT_2);
    }

    /** A command that runs where the servers can be reached. */
    abstract ProcessBuilder asOperator(List<String> command);

    /** A command that runs where the applications do. */
    ProcessBuilder asApplication(List<String> command) {
        return asOperator(command);
    }

    /** The folder with the servers' logs, in which lost writes are traced. */
    abstract Path logs();

    /** The secrets by name. */
    abstract Map<String, String> secrets() throws IOException;

    /** The files in which no secret may stand. */
    abstract List<Path> filesWithoutSecrets() throws IOException;

    /** To be called once the cluster runs. What the result sees is judged at the end. */
    ProcessArguments watchForSecrets() throws IOException {
        arguments = new ProcessArguments(secrets());
        return arguments;
    }

    /**
     * Starts {@link HostsApplications}.
     *
     * @param endpoints what the clients connect to: the servers, or a load balancer
     * @param ip where the servers reach the applications
     */
    void startApplications(
            List<String> servers, List<String> endpoints, String ip, Duration writePause)
            throws IOException {
        this.servers = servers;
        Path home = Files.createDirectories(folder.resolve("applications"));
        String cache = "catamaran.it.cache";
        List<String> command =
                List.of(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.home=" + home,
                        "-D" + cache + "=" + System.getProperty(cache, "target/real-servers"),
                        // a container that is replaced may get another address
                        "-Dsun.net.inetaddr.ttl=1",
                        "-Dsun.net.inetaddr.negative.ttl=0",
                        "-Dcatamaran.it.server1=" + servers.get(0),
                        "-Dcatamaran.it.server2=" + (servers.size() > 1 ? servers.get(1) : ""),
                        "-Dcatamaran.it.server3=" + (servers.size() > 2 ? servers.get(2) : ""),
                        "-Dcatamaran.it.endpoints=" + String.join(",", endpoints),
                        "-Dcatamaran.it.applications=" + ip,
                        HostsApplications.class.getName(),
                        home.toString(),
                        Boolean.toString(logins),
                        writePause.toString());
        ProcessBuilder builder =
                asApplication(command)
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve("output.log").toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        applications = builder.start();
        awaitDone(HostsApplications.STARTED, 0);
        note("the applications run");
    }

    /** To be called before the cluster goes down, which they would count as an outage. */
    void stopApplications() {
        if (applications != null) {
            applications.descendants().forEach(ProcessHandle::destroyForcibly);
            applications.destroyForcibly().onExit().join();
        }
    }

    void note(String text) {
        String line = Observation.time(System.currentTimeMillis()) + " " + text;
        System.out.println(line);
        notes.add(line);
    }

    /** Runs {@link HostsProbes} at every server. */
    void probe(String stage) throws IOException {
        request("probe " + stage);
    }

    /** Looks for every acknowledged write at every server. */
    void audit() throws IOException {
        request("audit");
    }

    /** Adds applications with the SDK of 2.x. */
    void addGrpcApplications() throws IOException {
        request(HostsApplications.GRPC);
    }

    /** Adds the gRPC applications and an operator's edits, which every roll is judged with. */
    void prepareRoll() throws IOException {
        addGrpcApplications();
        request(HostsApplications.EDIT);
    }

    /** Rolls to this release, judges that, and returns the driver's output. */
    String roll(String release) throws IOException {
        long from = System.currentTimeMillis();
        String output = upgradeDirectly();
        assertRelease(release);
        judgeRoll("to " + release, from);
        return output;
    }

    /** Notes and judges a roll, or its undo, since a time. An audit must have ended it. */
    void judgeRoll(String title, long from) throws IOException {
        noteFigures(title, from);
        assertNothingLostOrWrong();
        RollJudge.violations(figures().since(from))
                .forEach(violation -> softly.fail("%s: %s", title, violation));
    }

    /** Ends the persistent writes and publishes, so that the records can be compared. */
    void endWrites() throws IOException {
        request(HostsApplications.END_WRITES);
    }

    /** Runs a roll or a single server's upgrade to its end, and returns the driver's output. */
    String upgradeDirectly() throws IOException {
        return finish(driver.expect(0, "upgrade", FILE, "--yes"));
    }

    /** Probes and audits after a run of the driver that must have undone nothing. */
    String finish(Tool ended) throws IOException {
        ended.text()
                .lines()
                .filter(line -> line.matches("\\[\\d+/.*|  done in .*"))
                .forEach(this::note);
        probe("after");
        audit();
        softly.assertThat(ended.text().contains("undoing")).as("a step was undone").isFalse();
        return ended.text();
    }

    /** Every server must be of this release. */
    void assertRelease(String release) throws IOException {
        String path =
                release.startsWith("3.") ? "/v3/admin/core/state" : "/v1/console/server/state";
        for (String server : servers) {
            softly.assertThat(
                            Hosts.execute(
                                    asOperator(
                                            List.of(
                                                    "curl",
                                                    "--noproxy",
                                                    "*",
                                                    "-sm",
                                                    "10",
                                                    "http://" + server + "/nacos" + path))))
                    .as("the server at %s", server)
                    .contains("\"version\":\"" + release + "\"");
        }
    }

    /** The promises that the rolling and the single way share. */
    void assertNothingLostOrWrong() throws IOException {
        assertNothingLost();
        softly.assertThat(figures().failed(Kind.CONFIG_READ)).as("configs read wrong").isEmpty();
        softly.assertThat(figures().failed(Kind.PROBE)).as("failed probes").isEmpty();
    }

    /** Notes the figures since a time. */
    void noteFigures(String title, long from) throws IOException {
        addToMatrix(title, figures().since(from)).forEach(line -> note(title + ": " + line));
    }

    /** Publishes the totals, so that a reader can trace the figures of the docs; returns them. */
    private List<String> addToMatrix(String period, HostsFigures figures) {
        List<String> totals =
                figures.summary().stream().filter(line -> !line.startsWith(" ")).toList();
        Witness.figure("cluster " + folder.getFileName(), period, String.join("; ", totals));
        return totals;
    }

    private void request(String request) throws IOException {
        note(request);
        long sent = figures().all(Kind.DONE).size();
        applications.getOutputStream().write((request + "\n").getBytes(UTF_8));
        applications.getOutputStream().flush();
        awaitDone(request, sent);
    }

    private void awaitDone(String request, long doneBefore) {
        await(request)
                .atMost(REQUEST_LIMIT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () ->
                                !applications.isAlive()
                                        || figures().all(Kind.DONE).size() > doneBefore);
        assertThat(applications.isAlive())
                .as("the applications run; see %s/applications/output.log", folder)
                .isTrue();
    }

    /** The figures so far. */
    HostsFigures figures() throws IOException {
        Path path = folder.resolve("applications").resolve(HostsApplications.OBSERVATIONS);
        if (Files.exists(path)) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
                byte[] added = new byte[Math.toIntExact(file.length() - bytesRead)];
                file.seek(bytesRead);
                file.readFully(added);
                int wholeLines = new String(added, ISO_8859_1).lastIndexOf('\n') + 1;
                new String(added, 0, wholeLines, UTF_8)
                        .lines()
                        .map(line -> JsonMapper.shared().readValue(line, Observation.class))
                        .forEach(observations::add);
                bytesRead += wholeLines;
            }
        }
        return new HostsFigures(List.copyOf(observations));
    }

    /**
     * Runs the driver to its end with no undo, probes in JRAFT and afterwards, audits, and returns
     * its output.
     */
    String upgradeToTheEnd() throws IOException {
        long from = System.currentTimeMillis();
        AtomicBoolean probed = new AtomicBoolean();
        Tool ended =
                driver.expect(
                        0,
                        running -> {
                            if (!probed.get() && allInJraft(figures().since(from))) {
                                probed.set(true);
                                probe("during");
                            }
                        },
                        "upgrade",
                        FILE,
                        "--yes",
                        "--json");
        probe("after");
        audit();
        softly.assertThat(probed).as("probed during the upgrade").isTrue();
        softly.assertThat(ended.text().contains("undoing")).as("a step was undone").isFalse();
        return ended.text();
    }

    private boolean allInJraft(HostsFigures figures) {
        return figures.where(one -> one.subject().equals(Phase.JRAFT.name())).stream()
                .map(Observation::server)
                .toList()
                .containsAll(servers);
    }

    /** Runs the driver into a planted fault, which it must undo in time and name, and audits. */
    void expectUndo(String fault, Pattern cause, Harm harm) throws IOException {
        long from = System.currentTimeMillis();
        AtomicLong undoBegan = new AtomicLong(Recording.NEVER);
        Tool ended =
                driver.expect(
                        1,
                        running -> {
                            if (Files.readString(running.err()).contains("undoing")) {
                                undoBegan.compareAndSet(
                                        Recording.NEVER, System.currentTimeMillis());
                            }
                        },
                        "upgrade",
                        FILE,
                        "--yes",
                        "--json");
        long harmBegan = harm.began();

        softly.assertThat(harmBegan).as("%s took effect", fault).isLessThan(Recording.NEVER);
        softly.assertThat(undoBegan.get()).as("%s: an undo", fault).isLessThan(Recording.NEVER);
        if (Math.max(harmBegan, undoBegan.get()) < Recording.NEVER) {
            Duration delay = Duration.ofMillis(undoBegan.get() - harmBegan);
            note(
                    "harm at %s, undo %d ms later"
                            .formatted(Observation.time(harmBegan), delay.toMillis()));
            softly.assertThat(delay).as("%s: harm to undo", fault).isLessThanOrEqualTo(UNDO_LIMIT);
        }
        JsonNode answer = ended.json();
        softly.assertThat(answer.path("outcome").asString("")).as("%s", fault).isEqualTo("UNDONE");
        softly.assertThat(answer.path("message").asString(""))
                .as("%s: the message", fault)
                .containsPattern(cause);
        String report = Files.readString(driver.folder().resolve(answer.path("report").asString()));
        Files.writeString(driver.folder().resolve("report-" + fault + ".html"), report);
        softly.assertThat(report.contains("class=\"verdict good\""))
                .as("%s: the report is green", fault)
                .isFalse();
        softly.assertThat(cause.matcher(report).find())
                .as("%s: the report matches %s", fault, cause)
                .isTrue();
        audit();
        assertFewMissed(fault, figures().since(from));
    }

    /** The staged way's bound, for a period in which some server always runs. */
    void assertFewMissed(String period, HostsFigures figures) {
        softly.assertThat(figures.instanceSecondsMissingPer100())
                .as("%s: the consumer's instance-seconds missing per 100 steady instances", period)
                .isLessThanOrEqualTo(5);
    }

    void assertNothingLost() throws IOException {
        HostsFigures figures = figures();
        softly.assertThat(figures.where(one -> one.kind() == Kind.PERSISTENT_WRITE && one.ok()))
                .as("acknowledged persistent writes")
                .isNotEmpty();
        softly.assertThat(figures.lostWrites().size()).as("lost persistent writes").isZero();
        softly.assertThat(figures.failed(Kind.CONFIG_DELIVERY)).as("stale listener").isEmpty();
    }

    /** The promises of a healthy upgrade, for the figures of its time. */
    void assertUndisturbed(HostsFigures figures) {
        softly.assertThat(figures.failed(Kind.PROBE)).as("failed probes").isEmpty();
        softly.assertThat(figures.incompleteAtMembers().size())
                .as("polls of members that lacked a live instance")
                .isZero();
        assertFewMissed("the upgrade", figures);
        softly.assertThat(figures.failed(Kind.CONFIG_PUBLISH).size())
                .as("failed config publishes")
                .isZero();
        softly.assertThat(figures.configsFarBehind()).as("configs over a minute behind").isEmpty();
        softly.assertThat(figures.longestWriteOutageSeconds())
                .as("seconds of failing persistent writes in a row")
                .isLessThanOrEqualTo(15);
    }

    /** Prints and saves the summary, and fails if anything did. */
    void conclude() throws IOException {
        driver.uninstall();
        List<String> summary =
                new ArrayList<>(List.of("== " + folder.getFileName() + " (times in UTC)"));
        summary.addAll(notes);
        summary.addAll(figures().summary());
        addToMatrix("the whole run", figures());
        if (arguments != null) {
            List<String> leaks = new ArrayList<>(arguments.leaks());
            leaks.addAll(leaksInFiles());
            summary.add("secrets found: " + leaks);
            softly.assertThat(leaks).as("secrets found").isEmpty();
            traceLostWrites();
        }
        for (Throwable failure : softly.errorsCollected()) {
            String text = String.valueOf(failure.getMessage()).strip().replaceAll("\\s+", " ");
            summary.add("FAILED: " + text.substring(0, Math.min(text.length(), 400)));
        }
        summary.add("evidence: " + folder);
        Files.write(folder.resolve("summary.txt"), summary);
        Files.write(folder.resolve("failed-calls.txt"), figures().failedCalls());
        summary.forEach(System.out::println);
        softly.assertAll();
    }

    private List<String> leaksInFiles() throws IOException {
        Map<String, String> secrets = secrets();
        List<String> leaks = new ArrayList<>();
        for (Path file : filesWithoutSecrets()) {
            String text = Files.readString(file, ISO_8859_1);
            secrets.forEach(
                    (name, secret) -> {
                        if (text.contains(secret)) {
                            leaks.add(name + " in " + folder.relativize(file));
                        }
                    });
        }
        return leaks;
    }

    /** Saves the first and last lines of each log that name a lost instance. */
    private void traceLostWrites() throws IOException {
        List<String> trace = new ArrayList<>();
        for (Observation write : figures().lostWrites().stream().limit(10).toList()) {
            trace.add("== " + write);
            Pattern ip = Pattern.compile(Pattern.quote(write.subject()) + "(?!\\d)");
            for (Path log : filesIn(logs())) {
                List<String> found;
                try (Stream<String> lines = Files.lines(log, ISO_8859_1)) {
                    found =
                            lines.filter(line -> line.contains(write.subject()))
                                    .filter(ip.asPredicate())
                                    .map(ClusterRun::shortened)
                                    .collect(Collectors.toCollection(ArrayList::new));
                }
                if (found.size() > 6) {
                    found.subList(3, found.size() - 3).clear();
                }
                found.forEach(line -> trace.add(logs().relativize(log) + ": " + line));
            }
        }
        Files.write(folder.resolve("lost-writes.txt"), trace);
    }

    /** Keeps the end, where an access log has the status. */
    private static String shortened(String line) {
        return line.length() <= 300
                ? line
                : line.substring(0, 180) + " ... " + line.substring(line.length() - 100);
    }

    static List<Path> filesIn(Path tree) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
