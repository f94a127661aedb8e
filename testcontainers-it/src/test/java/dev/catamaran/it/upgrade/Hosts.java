package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Three systemd hosts with a Nacos cluster, made by {@code hosts/hosts.sh}. */
final class Hosts implements AutoCloseable {

    static final List<Integer> NUMBERS = List.of(1, 2, 3);

    static final List<String> SERVERS = NUMBERS.stream().map(n -> ip(n) + ":8848").toList();
    static final String APPLICATIONS_IP = "10.42.0.2";

    static final String OPERATOR_IP = "10.42.0.1";
    static final String ADMIN = "nacos";
    static final String JAVA_8 = "/usr/lib/jvm/java-8-openjdk-amd64";

    private static final Path SCRIPT =
            Path.of("src/test/resources/hosts/hosts.sh").toAbsolutePath();
    private static final Duration LIMIT = Duration.ofMinutes(20);

    private final Path folder;

    Hosts(Path folder) {
        this.folder = folder;
    }

    static String ip(int host) {
        return "10.42.0.1" + host;
    }

    void up(List<String> options) throws IOException {
        execute(new ProcessBuilder(script("up", options)), folder.resolveSibling("setup.log"));
    }

    /** Shuts all hosts down, and returns when they begin to boot. */
    void reboot() throws IOException {
        execute(new ProcessBuilder(script("reboot", List.of())));
    }

    void reboot(int host) throws IOException {
        execute(new ProcessBuilder(script("reboot", List.of("" + host))));
    }

    Path sshConfig() {
        return folder.resolve("ssh_config");
    }

    /** The logs of the hosts, complete after {@link #close}. */
    Path logs() {
        return folder.resolve("logs");
    }

    String databasePassword() throws IOException {
        return Files.readString(folder.resolve("db-password")).strip();
    }

    /** A command that runs in the operator's network namespace. */
    ProcessBuilder asOperator(List<String> command) {
        return new ProcessBuilder(script("run", command));
    }

    /** The same with a terminal, at which the passwords of ssh and sudo are typed. */
    ProcessBuilder withPasswords(List<String> command) {
        return new ProcessBuilder(script("type", command));
    }

    /** A command that runs on the first host, as Nacos's user. */
    ProcessBuilder onServer(List<String> command) {
        return new ProcessBuilder(script("local", command));
    }

    /** The password of the {@code jump} host, or that of every other {@code host}. */
    String loginPassword(String kind) throws IOException {
        return Files.readString(folder.resolve(kind + "-password")).strip();
    }

    /** A command that runs in the applications' network namespace. */
    ProcessBuilder asApplication(List<String> command) {
        return new ProcessBuilder(script("app", command));
    }

    /** Runs a shell script as root on a host, and returns its output. */
    String on(int host, String shellScript) throws IOException {
        return execute(shell(host, shellScript));
    }

    /** The same, with a file of this machine as standard input. */
    void on(int host, String shellScript, Path input) throws IOException {
        execute(shell(host, shellScript).redirectInput(input.toFile()));
    }

    private ProcessBuilder shell(int host, String shellScript) {
        return new ProcessBuilder(script("on", List.of("" + host, "sh", "-ec", shellScript)));
    }

    /** Runs statements in Nacos's database. */
    String sql(String statements) throws IOException {
        return execute(new ProcessBuilder(script("sql", List.of("-e", statements))));
    }

    /** Changes the firewall of a host. */
    void nft(int host, String commands) throws IOException {
        execute(new ProcessBuilder(script("net", List.of("" + host, "nft", commands))));
    }

    Stream<ProcessHandle> processes(int host) throws IOException {
        Path file = folder.resolve("host" + host + "/pid");
        if (!Files.exists(file)) {
            return Stream.of();
        }
        String pid = Files.readString(file).strip();
        return ProcessHandle.of(Long.parseLong(pid)).stream().flatMap(ProcessHandle::descendants);
    }

    private List<String> script(String verb, List<String> arguments) {
        List<String> all = new ArrayList<>(List.of(SCRIPT.toString(), verb, folder.toString()));
        all.addAll(arguments);
        return all;
    }

    /** Runs a command to its end, and returns its output; it must exit with 0. */
    static String execute(ProcessBuilder command) throws IOException {
        Path output = Files.createTempFile("hosts", ".log");
        try {
            return execute(command, output);
        } finally {
            Files.delete(output);
        }
    }

    /** The same with the output in a file, which can be followed meanwhile. */
    static String execute(ProcessBuilder command, Path output) throws IOException {
        Process process = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            process.getOutputStream().close();
            await(command.command().toString()).atMost(LIMIT).until(() -> !process.isAlive());
            String text = new String(Files.readAllBytes(output), UTF_8).strip();
            if (process.exitValue() != 0) {
                throw new IOException(command.command() + " failed: " + text);
            }
            return text;
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public void close() throws IOException {
        execute(new ProcessBuilder(script("down", List.of())));
    }
}
