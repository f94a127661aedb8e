package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import tools.jackson.databind.json.JsonMapper;

/** One test on {@link Hosts}: the hosts, the applications, the driver and the evidence. */
final class HostsRun {

    /** The start of the token secret that Nacos ships up to 1.4.4. */
    static final String TOKEN_SECRET = "SecretKey0123456789";

    private static final Duration REQUEST_LIMIT = Duration.ofMinutes(10);

    interface Scenario {
        void play(HostsRun run) throws IOException;
    }

    /**
     * How a cluster is set up.
     *
     * @param options of {@code hosts.sh up}
     */
    record Setup(String version, Duration writePause, List<String> options) {

        boolean logins() {
            return !options.contains("logins=off");
        }
    }

    final SoftAssertions softly = new SoftAssertions();
    final HostsSupplies supplies;
    final Hosts hosts;
    final HostsDriver driver;

    private final Path folder;
    private final List<String> notes = new ArrayList<>();
    private final List<Observation> observations = new ArrayList<>();
    private long bytesRead;
    private Process applications;
    private HostsProcesses processes;

    private HostsRun(String name, Setup setup) throws IOException {
        supplies = HostsSupplies.require(setup.version());
        folder = Path.of("target", "hosts", name).toAbsolutePath();
        hosts = new Hosts(folder.resolve("hosts"));
        // A killed run leaves its hosts up.
        hosts.close();
        Hosts.execute(new ProcessBuilder("rm", "-rf", "--one-file-system", folder.toString()));
        driver = new HostsDriver(hosts, folder, setup.logins(), this::note);
        NacosClient.fetch(WholeUpgradeIT.CLIENT_1);
    }

    /** Plays a scenario, and prints and saves its summary however it ends. */
    static void play(String name, Setup setup, Scenario scenario) throws IOException {
        HostsRun run = new HostsRun(name, setup);
        try (Hosts hosts = run.hosts;
                Background background = new Background()) {
            run.startHosts(setup);
            run.processes = new HostsProcesses(hosts, run.secrets());
            background.repeat(Duration.ofSeconds(1), run.processes::sample);
            try {
                run.startApplications(setup);
                scenario.play(run);
            } finally {
                // Before the hosts go down, which the applications would count as an outage.
                if (run.applications != null) {
                    run.applications.destroyForcibly().onExit().join();
                }
            }
            background.assertNoFailure();
        } catch (IOException | RuntimeException | AssertionError e) {
            run.softly.fail("the scenario ended early: " + e, e);
        }
        run.conclude(name);
    }

    private void startHosts(Setup setup) throws IOException {
        List<String> options = new ArrayList<>(setup.options());
        options.add("nacos=" + supplies.nacos1());
        options.add("java8=" + supplies.java8());
        options.add("java17=" + System.getProperty("java.home"));
        options.add("mysql=" + supplies.mysql());
        note("starting Nacos " + setup.version() + " with " + setup.options());
        hosts.up(options);
    }

    private void startApplications(Setup setup) throws IOException {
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
                        HostsApplications.class.getName(),
                        home.toString(),
                        Boolean.toString(setup.logins()),
                        setup.writePause().toString());
        ProcessBuilder builder =
                hosts.asOperator(command)
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve("output.log").toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        applications = builder.start();
        awaitDone(HostsApplications.STARTED, 0);
        note("the applications run");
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

    List<String> nacos1Processes() {
        return processes.nacos1();
    }

    private Map<String, String> secrets() throws IOException {
        return Map.of(
                "the database password",
                hosts.databasePassword(),
                "the token secret",
                TOKEN_SECRET,
                "the admin's password",
                Logins.PASSWORD);
    }

    private void conclude(String name) throws IOException {
        List<String> summary = new ArrayList<>(List.of("== " + name + " (times in UTC)"));
        summary.addAll(notes);
        summary.addAll(figures().summary());
        if (processes != null) {
            List<String> leaks = new ArrayList<>(processes.leaks());
            leaks.addAll(leaksInFiles());
            summary.add("Nacos 1.x processes: " + processes.nacos1());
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
        summary.forEach(System.out::println);
        softly.assertAll();
    }

    /** The journals are included because sudo logs the arguments of even the briefest command. */
    private List<String> leaksInFiles() throws IOException {
        List<Path> files = new ArrayList<>(filesIn(driver.folder()));
        filesIn(hosts.logs()).stream()
                .filter(file -> file.toString().matches(".*(-journal\\.log|/nacos-upgrade/.*)"))
                .forEach(files::add);
        Map<String, String> secrets = secrets();
        List<String> leaks = new ArrayList<>();
        for (Path file : files) {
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
            for (Path log : filesIn(hosts.logs())) {
                List<String> found;
                try (Stream<String> lines = Files.lines(log, ISO_8859_1)) {
                    found =
                            lines.filter(line -> line.contains(write.subject()))
                                    .filter(ip.asPredicate())
                                    .map(HostsRun::shortened)
                                    .collect(Collectors.toCollection(ArrayList::new));
                }
                if (found.size() > 6) {
                    found.subList(3, found.size() - 3).clear();
                }
                found.forEach(line -> trace.add(hosts.logs().relativize(log) + ": " + line));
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

    private static List<Path> filesIn(Path tree) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
