package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.upgrade.Observation.Kind;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One scenario on a real cluster: workload, driver, judge and evidence. A subclass sets up each
 * platform.
 */
abstract class ClusterRun {
    /** The start of the token secret that Nacos ships up to 1.4.4. */
    static final String TOKEN_SECRET = "SecretKey0123456789";

    private static final Duration REQUEST_LIMIT = Duration.ofMinutes(10);

    private static final Pattern AFTER_PREFLIGHT = Pattern.compile("(?s)] preflight:.*? done in ");

    private static final Duration UNDO_LIMIT = Duration.ofSeconds(30);

    /** Nacos rereads many settings while it runs, but Tomcat reads this one only at its start. */
    static final String CHANGED_SETTING = "server.server-header=changed";

    static final String CHANGED_VARIABLE = "SERVER_SERVERHEADER=changed";

    /** Is asked once the driver has ended. */
    interface Harm {
        /** When a planted fault took effect; {@link Recording#NEVER} if it did not. */
        long began() throws IOException;
    }

    final SoftAssertions softly = new SoftAssertions();
    final Background background = new Background();
    final RunResult result = new RunResult();
    final Scenario row;
    final Path folder;
    final DriverCli driver;

    /** The checkout whose release archive is in use. */
    Path checkout = Supplies.root();

    private final List<String> notes = new ArrayList<>();
    private final List<Observation> observations = new ArrayList<>();
    private long bytesRead;
    private boolean edited;
    private int machines = 1;
    private Process applications;
    private ProcessArguments arguments;
    private boolean hasGrpc;
    private boolean updatedSdks;
    private boolean probedInJraft;
    private boolean hasRecordings;
    private boolean isJudged;

    /** Starts nothing. It aborts the test if a supply is missing, and so do the subclasses. */
    ClusterRun(Scenario row) throws IOException {
        this.row = row;
        this.folder = Path.of("target", "scenarios", row.id()).toAbsolutePath();
        this.driver = new DriverCli(this);
        Supplies.archive(row.from());
        for (String release : row.releases()) {
            plugins(release);
        }
    }

    /** The jars that a release needs for this row's applications and database. */
    final List<Path> plugins(String release) throws IOException {
        if (Trait.LACKS_V1_API.test(release)
                && (!row.isGrpcOnly() || row.updatesSdks())
                && !Trait.LACKS_ADAPTER.test(release)) {
            return Supplies.plugins("legacy-adapter");
        }
        return row.has(Postgres.OPTION) ? Supplies.plugins("postgresql-" + release) : List.of();
    }

    /** Starts the servers, and waits until they serve. */
    abstract void start() throws IOException;

    /** Ends whatever runs in the folder, also of a killed run, and saves the logs. */
    abstract void stop() throws IOException;

    abstract List<String> servers();

    /** What the clients connect to: the servers, or a load balancer. */
    List<String> endpoints() throws IOException {
        return servers();
    }

    /** Where the servers reach the applications. */
    abstract String applicationsIp();

    /** A command that runs where the driver does. */
    abstract ProcessBuilder asOperator(List<String> command);

    /** Runs Catamaran from the release that is unpacked in a folder. */
    ProcessBuilder asDriver(Path release, List<String> arguments) {
        return asOperator(
                Stream.concat(Stream.of(release + "/bin/catamaran"), arguments.stream()).toList());
    }

    /** The archive of this build from which the driver runs. */
    Path release() throws IOException {
        return Supplies.release();
    }

    /** A command that runs where the applications do. */
    abstract ProcessBuilder asApplication(List<String> command);

    /** The processes of the hosts or containers that this run has started. */
    abstract Stream<ProcessHandle> processes() throws IOException;

    /** Writes the upgrade file for this target. */
    abstract void init(String target) throws IOException;

    /** Gives every server {@link #CHANGED_SETTING} for its next start. */
    abstract void changeSetting() throws IOException;

    /** Stops all servers, and starts them again, as an operator would without Catamaran. */
    void stopAndStart() throws IOException {
        throw new UnsupportedOperationException(row + " has no plain stop and start");
    }

    /** The platform's checks and faults, once the file is written. */
    void beforeUpgrade() throws IOException {}

    /** The platform's checks of the result, and what its operator does next. */
    abstract void afterUpgrade() throws IOException;

    /** The folder with the servers' logs, in which lost writes are traced. */
    Path logs() {
        return folder.resolve("logs");
    }

    ZoneId logZone() {
        return ZoneOffset.UTC;
    }

    final SecretSearch secretSearch = new SecretSearch(this);

    /** The secrets by name. */
    Map<String, String> secrets() throws IOException {
        return Map.of("the token secret", TOKEN_SECRET, "the admin's password", Logins.PASSWORD);
    }

    /** The files in which no secret may stand. */
    List<Path> filesWithoutSecrets() throws IOException {
        return filesIn(driver.folder());
    }

    /** Runs the steps under the workload, judges the run, and saves a summary however it ends. */
    void play(Recorder.Call steps) throws IOException {
        isJudged = true;
        measure(
                () -> {
                    attempt(steps);
                    Judge.violationsOfRun(row, figures()).forEach(softly::fail);
                });
    }

    /** The same without the judge, for runs that show what Nacos does by itself. */
    void measure(Recorder.Call steps) throws IOException {
        NacosClient.fetch(Workload.CLIENT_1);
        NacosClient.fetch(Workload.CLIENT_2);
        if (row.has(Securing.OPTION)) {
            NacosClient.fetch(Workload.CLIENT_2_2);
        }
        stop();
        Hosts.execute(new ProcessBuilder("rm", "-rf", "--one-file-system", folder.toString()));
        Files.createDirectories(driver.folder());
        Files.createDirectories(logs());
        try (background) {
            attempt(
                    () -> {
                        driver.use(release());
                        note("starting " + row.line() + " in " + folder);
                        start();
                        arguments = new ProcessArguments(secrets());
                        background.repeat(
                                Duration.ofSeconds(1),
                                () ->
                                        Stream.concat(
                                                        processes(),
                                                        ProcessHandle.current().descendants())
                                                .forEach(arguments::read));
                        startApplications();
                        result.isSetUp();
                        steps.run();
                    });
            attempt(background::assertNoFailure);
        }
        stopApplications();
        attempt(this::stop);
        if (hasRecordings) {
            attempt(this::judgeHeavyLoad);
        }
        conclude();
    }

    /** Records a failure and goes on, so that a run reports all that it can. */
    void attempt(Recorder.Call step) {
        try {
            step.run();
        } catch (IOException | RuntimeException | AssertionError e) {
            note("a step failed: " + e);
            softly.fail("a step failed: " + e, e);
        }
    }

    /** From now on the driver, and any image of Catamaran, come from this checkout's archive. */
    void use(Path other) throws IOException {
        checkout = other;
        driver.use(Supplies.releaseIn(other));
    }

    /** Reports the figures after a failed command, and says whether to run it again. */
    boolean awaitsRetry(Tool failed) throws IOException {
        attempt(this::audit);
        log(String.join("\n", figures().summary()) + "\n");
        if (!Operator.awaitsRetry()) {
            return false;
        }
        softly.fail("a command had to be repeated; see %s", failed.err());
        use(checkout);
        return true;
    }

    /** Names a release as {@code upgrade init} takes it. */
    String artifact(String release) throws IOException {
        return Supplies.archive(release).toString();
    }

    /** Runs {@code upgrade init} with the platform's options, and shortens the file's waits. */
    void initWith(List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of("upgrade", "init"));
        command.addAll(options);
        if (row.isOffline()) {
            command.add("--offline");
        }
        plugins(row.to()).forEach(jar -> command.add("--plugin=" + jar));
        if (row.value("via").isPresent()) {
            command.add("--via=" + artifact(row.value("via").get()));
        }
        for (String release : row.isSingle() ? List.<String>of() : row.later()) {
            command.add("--then=" + artifact(release));
            plugins(release).forEach(jar -> command.add("--then-plugin=" + jar));
        }
        Files.deleteIfExists(driver.folder().resolve(FILE));
        driver.expect(0, command.toArray(String[]::new));
        if (row.isStaged()) {
            driver.set("soak", "1m");
        }
        if (settle().isPresent()) {
            driver.set("settle", settle().get());
        }
        if (row.has("no-filter")) {
            driver.set("packet-filter", "false");
            driver.set("delay-writes", "");
        }
        if (row.has("heavy")) {
            driver.set("allow-missing", "{ephemeral: 50%, persistent: 50%}");
        }
    }

    Optional<String> settle() {
        return Optional.ofNullable(System.getProperty("catamaran.it.settle"))
                .filter(any -> !row.has("default-settle"));
    }

    /** Lets the released driver run up to a step, or kills it, and changes to this build. */
    void pauseReleasedJob(String step) throws IOException {
        if (row.has("killed-job")) {
            driver.killWhen(output -> output.contains("prepare-new"), "upgrade", FILE, "--yes");
        } else {
            driver.expect(0, "upgrade", FILE, "--until", step);
        }
        use(Supplies.root());
    }

    /** A command with the answers that this row's database needs. */
    final List<String> accepting(String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        if (row.has(Postgres.OPTION)) {
            command.add("--accept=database-backup");
        }
        if (row.isGrpcOnly()
                && row.isRolling()
                && !row.from().startsWith("3.")
                && row.platform() != UpgradePlatform.HOSTS) {
            // these containers write no access log
            command.add("--accept=clients-cut-off");
        }
        if (row.has("argo")) {
            command.add("--accept=gitops");
        }

        return command;
    }

    /** Runs the driver to its end, which must undo nothing, judges that, and returns its output. */
    String upgrade(String release) throws IOException {
        List<String> command = accepting("upgrade", FILE, "--yes");
        if (row.has("heavy")) {
            // this load takes an instance offline, and means it to stay so
            command.add("--accept=offline-flag-kept");
            request(Workload.BEGIN_HEAVY);
            // only audited persistent instances are deregistered
            audit();
        }
        probedInJraft = false;
        long from = System.currentTimeMillis();
        boolean kills = row.has("kill") && !row.isOffline();
        if (kills) {
            killDriver();
        }

        if (row.has("dead-driver")) {
            driver.killWhen(output -> output.contains("holding pushes"), "upgrade", FILE, "--yes");
            new LostJournal(this).assertInstancesExpire(Duration.ofSeconds(290));
        }
        if (row.has(LostJournal.OPTION)) {
            loseJournal(LostJournal.SECOND_STOP, command.toArray(String[]::new));
            command.add("--take-over");
        }
        AtomicLong preflightEnded = new AtomicLong(from);
        AtomicLong rollBegan = new AtomicLong(Recording.NEVER);
        DriverCli.Watcher watcher =
                running -> {
                    if (row.isStaged() && !probedInJraft && allInJraft(figures().since(from))) {
                        onceInJraft();
                    }
                    if (row.hasNginx()) {
                        String text = running.text();
                        if (row.isRolling() && AFTER_PREFLIGHT.matcher(text).find()) {
                            preflightEnded.compareAndSet(from, System.currentTimeMillis());
                        }
                        if (row.isStaged() && text.contains("] roll-1:")) {
                            rollBegan.compareAndSet(Recording.NEVER, System.currentTimeMillis());
                        }
                    }
                    if (row.updatesSdks()
                            && !updatedSdks
                            && running.text().contains("and another follows")) {
                        updatedSdks = true;
                        request(Workload.UPDATE_SDKS);
                    }
                    whileUpgrading(running);
                };
        String[] words = command.toArray(String[]::new);
        if (row.has("kill-between-jobs")) {
            driver.killWhen(text -> text.contains("and another follows"), watcher, words);
        }
        String output = driver.expect(0, watcher, words).text();
        long tookMs = System.currentTimeMillis() - from;
        result.measured(from, from + tookMs);
        softly.assertThat(probedInJraft).as("probed in JRAFT").isEqualTo(row.isStaged());
        softly.assertThat(output.contains("undoing")).as("a step was undone").isFalse();
        if (kills || (row.isBegunByRelease() && !row.direction().equals("rollback"))) {
            softly.assertThat(output).contains("resuming job");
        }
        assertRelease(release);
        if (row.has("heavy")) {
            request(Workload.END_HEAVY);
            hasRecordings = true;
        }
        // until then, Nacos 2.1.2 and 2.2 drop replicas of live clients by themselves
        judge("to " + release, period(Judge.Period.STAGED), preflightEnded.get());
        if (row.has("no-miss")) {
            Judge.missed(figures().since(preflightEnded.get()), 0).forEach(softly::fail);
        }
        if (row.has("handover")) {
            softly.assertThat(output).contains("Handover:  still open", "old release");
        }
        note("the upgrade took %d s".formatted(tookMs / 1000));
        // the later checks would wait for servers of a release that has not been installed
        assertThat(output.contains("has not begun")).as("the route has stopped").isFalse();
        if (row.hasNginx() || (row.has("hostile") && row.isStaged())) {
            Figures firstJob = figures().since(from).before(rollBegan.get());
            figures().since(from).failedCalls().forEach(call -> note("failed call: " + call));
            addToMatrix("the first job", firstJob);
            note(
                    "the first job: %d failed calls; the slowest call took %d ms"
                            .formatted(firstJob.failedCalls().size(), firstJob.slowestCallMs()));
            Judge.failedCalls(period(Judge.Period.STAGED), firstJob).forEach(softly::fail);
        } else if (row.has("cluster-ip") && row.isStaged()) {
            softly.assertThat(figures().since(from).failedCalls()).as("failed calls").isEmpty();
        }
        return output;
    }

    /** Probes the members and adds the gRPC applications. Every server must be running. */
    void onceInJraft() {
        probedInJraft = true;
        attempt(() -> probe("during"));
        attempt(this::addGrpcApplications);
        if (row.has("heavy")) {
            attempt(this::audit);
        }
    }

    private void judgeHeavyLoad() throws IOException {
        Path home = folder.resolve("applications");
        JsonMapper json = JsonMapper.shared();
        Recording run =
                NacosLogs.addTo(
                        json.readValue(home.resolve(HeavyLoad.INSTANCES), Recording.class),
                        logs(),
                        logZone());
        ConfigRecording configs =
                json.readValue(home.resolve(HeavyLoad.CONFIGS), ConfigRecording.class);
        HeavyJudge.violations(run, figures()).forEach(softly::fail);
        new ConfigJudge(configs, run).violations().forEach(softly::fail);
    }

    /** Is called again and again while the driver upgrades. */
    void whileUpgrading(Tool running) throws IOException {}

    private Judge.Period period(Judge.Period ifStaged) {
        if (row.isStaged()) {
            return ifStaged;
        }
        return row.isSingle() || row.isOffline() ? Judge.Period.SINGLE : Judge.Period.ROLL;
    }

    /** Runs a command until its output matches, and loses the driver with its journal. */
    void loseJournal(Pattern output, String... command) throws IOException {
        driver.killWhen(output.asPredicate(), command);
        driver.useJournalIn("machine-" + ++machines);
    }

    /** Kills the driver while a server is stopped, or in a roll while it holds pushes. */
    void killDriver() throws IOException {
        if (row.isOffline()) {
            driver.killWhen(output -> output.contains("prepare-new"), "upgrade", FILE, "--yes");
            softly.assertThat(driver.expect(0, "upgrade", FILE, "--yes").text())
                    .contains("resuming job");
            return;
        }
        driver.killWhen(
                Pattern.compile(
                                row.isStaged()
                                        ? "(?s)catamaran-2: .*prepare-catamaran"
                                        : "holding pushes")
                        .asPredicate(),
                "upgrade",
                FILE,
                "--yes");
    }

    /**
     * Runs {@code upgrade restart} for a changed setting, and reads that back from every server.
     */
    void restart() throws IOException {
        changeSetting();
        for (String server : servers()) {
            softly.assertThat(curl(server, "/nacos/", "-I"))
                    .as("%s before the restart", server)
                    .doesNotContain("Server: changed");
        }
        long from = System.currentTimeMillis();
        driver.expect(0, "upgrade", "restart", FILE, "--yes");
        result.measured(from, System.currentTimeMillis());
        for (String server : servers()) {
            String headers = curl(server, "/nacos/", "-I");
            note(
                    server
                            + " sends "
                            + headers.lines().filter(line -> line.startsWith("Server:")).toList());
            softly.assertThat(headers)
                    .as("%s after the restart", server)
                    .contains("Server: changed");
        }
        assertRelease(row.last());
        judge("the restart", Judge.Period.ROLL, from);
    }

    /**
     * Runs the driver into a fault that no check can see: the first new server is killed whenever
     * it starts.
     */
    void undo() throws IOException {
        Pattern replacing = Pattern.compile("] (catamaran-1|roll-1|replace):");
        Pattern startedAgain = Pattern.compile("ended during its start, and is started again");
        Set<ProcessHandle> earlier = new HashSet<>();
        AtomicLong kills = new AtomicLong();
        AtomicLong killed = new AtomicLong(Recording.NEVER);
        expectUndo(
                "SERVER_ENDS",
                PlantedFault.MEMBER_ENDS.cause,
                killed::get,
                running -> {
                    // listed before the output is read, so that a server that the undo starts is
                    // never killed
                    List<ProcessHandle> found = processes().filter(this::isServer).toList();
                    String output = running.text();
                    // An offline upgrade starts all servers together, and only one fails. On Derby,
                    // the driver starts that one again, so it must fail each time.
                    long starts = 1 + startedAgain.matcher(output).results().count();
                    if (!replacing.matcher(output).find()
                            || (row.isOffline() && kills.get() >= starts)) {
                        earlier.addAll(found);
                    } else if (!output.contains("undoing")) {
                        for (ProcessHandle server : found) {
                            if (!earlier.contains(server)
                                    && !(row.isOffline() && kills.get() >= starts)
                                    && server.destroyForcibly()
                                    && (kills.getAndIncrement() == 0 || row.isOffline())) {
                                killed.set(System.currentTimeMillis());
                            }
                        }
                    }
                });
        assertRelease(row.from());
    }

    private boolean isServer(ProcessHandle process) {
        return arguments
                .read(process)
                .matches("(?s)[^\0]*java\0.*(-Dnacos\\.home=|CatamaranServer).*");
    }

    /**
     * Runs the driver into a planted fault, which it must undo in time and name, and judges that.
     */
    void expectUndo(String fault, Pattern cause, Harm harm, DriverCli.Watcher watcher)
            throws IOException {
        long from = System.currentTimeMillis();
        AtomicLong undoBegan = new AtomicLong(Recording.NEVER);
        Tool ended =
                driver.expect(
                        1,
                        running -> {
                            watcher.look(running);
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
        judge("the undo of " + fault, period(Judge.Period.STAGED_UNDO), from);
    }

    /** Probes and audits, and then notes and judges the time since {@code from}. */
    void judge(String title, Judge.Period period, long from) throws IOException {
        probe(title);
        audit();
        noteFigures(title, from);
        for (String violation : Judge.violations(period, figures().since(from))) {
            log("VIOLATION " + title + ": " + violation + "\n");
            softly.fail("%s: %s", title, violation);
        }
    }

    /** Every server must be a Nacos of this release, and no member. */
    void assertRelease(String release) {
        String state =
                release.startsWith("3.")
                        ? "/nacos/v3/admin/core/state"
                        : "/nacos/v1/console/server/state";
        for (String server : servers()) {
            attempt(
                    () -> {
                        softly.assertThat(curl(server, state))
                                .as("the server at %s", server)
                                .containsPattern(
                                        "\"version\":\""
                                                + Pattern.quote(release)
                                                + "(-SNAPSHOT)?\"");
                        softly.assertThat(
                                        curl(server, "/catamaran/v1/status", "-w", "%{http_code}"))
                                .as("a member's route at %s", server)
                                .endsWith("404");
                    });
        }
    }

    String curl(String server, String path, String... options) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of("curl", "--noproxy", "*", "-sSm", "20", "http://" + server + path));
        // the check must not take the test for an application
        command.addAll(List.of("-A", "Catamaran-Test"));
        command.addAll(List.of(options));
        return Hosts.execute(asOperator(command));
    }

    /** The options of {@link #curl} for the admin, whose password is in no argument. */
    String[] asAdmin(String server, String release, String method) throws IOException {
        Path form = folder.resolve("login-form");
        Files.writeString(form, "username=%s&password=%s".formatted(Hosts.ADMIN, Logins.PASSWORD));
        String route =
                release.startsWith("3.") ? "/nacos/v3/auth/user/login" : "/nacos/v1/auth/login";
        String answer =
                Hosts.execute(
                        asOperator(
                                        List.of(
                                                "curl",
                                                "--noproxy",
                                                "*",
                                                "-fsSm",
                                                "20",
                                                "-d",
                                                "@-",
                                                "http://" + server + route))
                                .redirectInput(form.toFile()));
        String token = JsonMapper.shared().readTree(answer).path("accessToken").asString("");
        return new String[] {"--fail", "-X", method, "-H", "Authorization: Bearer " + token};
    }

    void awaitRoute(String server, String path) {
        await(server + path)
                .atMost(Duration.ofMinutes(10))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .untilAsserted(() -> curl(server, path, "--fail"));
    }

    /** After the operator has restarted servers of 2.x, they must return with all records. */
    void assertServersReturn() throws IOException {
        servers().forEach(server -> awaitRoute(server, "/nacos/v1/console/health/readiness"));
        audit();
        assertRelease(row.last());
    }

    /** Runs {@code upgrade handover}, which must lose no write and fail no call. */
    void handOver() throws IOException {
        addEdits();
        long from = System.currentTimeMillis();
        softly.assertThat(driver.expect(0, "upgrade", "handover", FILE).text())
                .contains("manages the servers again");
        note("the handover took %d s".formatted((System.currentTimeMillis() - from) / 1000));
        assertRelease(row.last());
        judge("the handover", Judge.Period.ROLL, from);
        Judge.failedCalls(Judge.Period.ROLL, figures().since(from)).forEach(softly::fail);
    }

    void cleanUp() throws IOException {
        driver.expect(0, "upgrade", "cleanup", FILE, "--backups", "--old-release", "--yes");
    }

    private void startApplications() throws IOException {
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
                        "-Dworkload.servers=" + String.join(",", servers()),
                        "-Dworkload.endpoints=" + String.join(",", endpoints()),
                        "-Dworkload.ip=" + applicationsIp(),
                        Workload.class.getName(),
                        home.toString(),
                        row.line());
        ProcessBuilder builder =
                asApplication(command)
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve("output.log").toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        applications = builder.start();
        awaitDone(Workload.STARTED, 0);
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
        log(line + "\n");
        notes.add(line);
    }

    /** Runs {@link Probes} at every server. */
    void probe(String stage) throws IOException {
        request("probe " + stage);
    }

    /** Looks for every acknowledged write at every server. */
    void audit() throws IOException {
        request("audit");
    }

    /** Adds applications with the SDK of 2.x. */
    void addGrpcApplications() throws IOException {
        if (!hasGrpc && !row.has("http-only")) {
            hasGrpc = true;
            request(Workload.GRPC);
        }
    }

    /** Adds an operator's weights and offline flags, which every roll is judged with. */
    void addEdits() throws IOException {
        if (!edited) {
            edited = true;
            request(Workload.EDIT);
        }
    }

    /** Prints a text, and adds it to {@code run.log}. */
    void log(String text) {
        System.out.print(text);
        try {
            Files.writeString(folder.resolve("run.log"), text, StandardOpenOption.CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the persistent writes and publishes, so that the records can be compared. */
    void endWrites() throws IOException {
        request(Workload.END_WRITES);
    }

    /** Notes the figures since a time. */
    void noteFigures(String title, long from) throws IOException {
        addToMatrix(title, figures().since(from)).forEach(line -> note(title + ": " + line));
    }

    /** Publishes the totals, so that a reader can trace the figures of the docs; returns them. */
    private List<String> addToMatrix(String period, Figures figures) {
        List<String> totals =
                figures.summary().stream().filter(line -> !line.startsWith(" ")).toList();
        Witness.figure("cluster " + folder.getFileName(), period, String.join("; ", totals));
        return totals;
    }

    void request(String request) throws IOException {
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
    Figures figures() throws IOException {
        Path path = folder.resolve("applications").resolve(Workload.OBSERVATIONS);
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
        return new Figures(List.copyOf(observations), row.steadyInstances());
    }

    private boolean allInJraft(Figures figures) {
        return figures.where(one -> one.subject().equals(Phase.JRAFT.name())).stream()
                .map(Observation::server)
                .toList()
                .containsAll(servers());
    }

    /** Prints and saves the summary, and fails if anything did. */
    private void conclude() throws IOException {
        driver.uninstall();
        List<String> summary =
                new ArrayList<>(List.of("== " + folder.getFileName() + " (times in UTC)"));
        summary.addAll(notes);
        summary.addAll(figures().summary());
        addToMatrix("the whole run", figures());
        if (arguments != null) {
            List<String> leaks = new ArrayList<>(arguments.leaks());
            leaks.addAll(leaksInFiles());
            leaks.addAll(secretSearch.leaks());
            summary.add(secretSearch.summary());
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
        log(String.join("\n", summary) + "\n");
        if (!softly.errorsCollected().isEmpty()) {
            FailedRuns.keep(folder, logs(), driver.folder());
        }
        // servers that never started say nothing about Catamaran
        if (arguments != null) {
            String verdict =
                    !softly.errorsCollected().isEmpty()
                            ? "failed"
                            : isJudged ? "passed" : "control";
            boolean onlyC1 =
                    String.valueOf(System.getenv("CATAMARAN_IT_JAVA_OPTIONS"))
                            .contains("TieredStopAtLevel=1");
            RunResult.save(
                    Supplies.root().resolve("docs/results.csv"),
                    result.line(row, RunResult.commit(), verdict, onlyC1, figures()));
        }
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
