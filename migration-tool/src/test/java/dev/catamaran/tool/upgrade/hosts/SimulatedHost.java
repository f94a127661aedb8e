package dev.catamaran.tool.upgrade.hosts;

import static dev.catamaran.tool.upgrade.hosts.StandInPrograms.fail;
import static dev.catamaran.tool.upgrade.hosts.StandInPrograms.print;
import static dev.catamaran.tool.upgrade.hosts.StandInReleases.write;
import static dev.catamaran.tool.upgrade.hosts.StandInReleases.writeProgram;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.hosts.StandInPrograms.Call;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A host in a temporary folder. Every program that would need root is a stand-in. */
final class SimulatedHost implements Closeable {

    static final Duration LIMIT = Duration.ofMinutes(2);

    /** Not the default, so that a server with a distribution's settings is at the wrong address. */
    private static final int PORT = 8868;

    private static final List<String> STAND_INS =
            List.of(
                    "df",
                    "systemctl",
                    "journalctl",
                    "nft",
                    "hostname",
                    "systemd-run",
                    "runuser",
                    "iptables",
                    "iptables-restore");

    final Path root;
    final Path home;
    final String ip;
    final boolean hasUnit;
    final ScriptFaults faults;
    final SimulatedNftables filter;

    private final ScenarioRun run;
    private final SimulatedSystemd systemd;
    private final StandInPrograms programs;
    private final List<StandInServer> servers = new CopyOnWriteArrayList<>();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();

    SimulatedHost(ScenarioRun run, String ip, boolean hasUnit) throws IOException {
        this.run = run;
        this.ip = ip;
        this.hasUnit = hasUnit;
        root = run.folder().toRealPath().resolve(ip);
        home = root.resolve("nacos");
        faults = new ScriptFaults(run.faults());
        filter = new SimulatedNftables(run::nowMs);
        systemd = new SimulatedSystemd(this);
        programs = new StandInPrograms(this::answer);
    }

    String address() {
        return ip + ":" + PORT;
    }

    /** The operator's {@code application.properties}. */
    String settings() {
        return "nacos.core.auth.system.type=nacos\nserver.port="
                + PORT
                + "\n"
                + (!run.scenario().usesMysql()
                        ? ""
                        : """
                        spring.datasource.platform=mysql
                        db.num=1
                        db.url.0=jdbc:mysql://database.invalid/nacos
                        db.user=nacos
                        db.password=secret
                        """);
    }

    /** Starts the first release, and returns the node's entry in upgrade.yaml. */
    String install(List<String> members, Optional<Path> bash)
            throws IOException, InterruptedException {
        Path java = writeProgram(root.resolve("jdk/bin/java"), programs.script());
        Path bin = root.resolve("bin");
        writeProgram(bin.resolve("login"), Resources.text("hosts/simulated/login.sh"));
        writeProgram(bin.resolve("sudo"), "#!/bin/sh\nshift\nexec \"$@\"\n");
        for (String name : STAND_INS) {
            Files.createSymbolicLink(bin.resolve(name), java);
        }
        for (String name : List.of("mv", "cp", "rm", "tee")) {
            Files.createSymbolicLink(
                    Files.createDirectories(bin.resolve("changes")).resolve(name), java);
        }
        if (bash.isPresent()) {
            Files.createSymbolicLink(bin.resolve("bash"), bash.get());
            Files.createSymbolicLink(bin.resolve("sh"), bash.get());
        }
        write(root.resolve("idle.sh"), Resources.text("hosts/simulated/idle.sh"));
        write(root.resolve("proc/meminfo"), "MemAvailable: 8000000 kB\n");
        write(root.resolve("proc/net/tcp"), "");
        StandInReleases.unpackNacos(run.scenario().from(), home);
        write(home.resolve("conf/application.properties"), settings());
        Files.createDirectories(home.resolve("data/protocol/raft/naming_persistent_service"));
        if (members.size() > 1) {
            Files.write(home.resolve("conf/cluster.conf"), members);
        }
        if (hasUnit) {
            systemd.install(
                    "nacos.service",
                    "[Service]\nType=forking\nEnvironment=JAVA_HOME=%s/jdk\nExecStart=%s\n"
                            .formatted(root, startCommand(home)));
        }
        reboot(home);
        return "{address: '%s', ssh: %s, user: %s, unit: %s, heap: 1g, home: %5$s/nacos, java: %5$s/jdk, dir: %5$s/upgrade, nacos2: %5$s/nacos-2}"
                .formatted(
                        address(),
                        ip,
                        System.getProperty("user.name"),
                        hasUnit ? "nacos" : "none",
                        root);
    }

    private String startCommand(Path nacos) {
        String script = nacos + "/bin/startup.sh";
        if (run.scenario().way() == Strategy.SINGLE) {
            return script + " -m standalone";
        }
        return run.scenario().usesMysql() ? script : script + " -p embedded";
    }

    /** Without a unit, the operator's boot script starts the given home. */
    void reboot(Path nacos) throws IOException, InterruptedException {
        processes().forEach(StandInServer::kill);
        systemd.boot();
        if (!hasUnit) {
            execute("JAVA_HOME=%s/jdk %s".formatted(root, startCommand(nacos)));
        }
        rethrowErrors();
    }

    /** The command of this machine that runs a shell command on the host. */
    List<String> login(String fileLimit, String command) {
        return List.of(
                "env",
                "-i",
                "PATH="
                        + (faults.countsChanges() ? root + "/bin/changes:" : "")
                        + root.resolve("bin")
                        + ":/usr/bin:/bin",
                "system_root=" + root,
                "TMPDIR=" + root,
                "HOME=" + root,
                "USER=" + System.getProperty("user.name"),
                root.resolve("bin/login").toString(),
                fileLimit,
                command);
    }

    boolean execute(String command) throws IOException, InterruptedException {
        return CommandProcess.capture(
                                new ProcessBuilder(login("unlimited", command))
                                        .directory(root.toFile()),
                                CommandProcess.Input.NONE,
                                LIMIT)
                        .exitCode()
                == 0;
    }

    List<StandInServer> processes() {
        servers.removeIf(one -> !one.runs());
        return List.copyOf(servers);
    }

    Optional<StandInServer> server(String address) {
        return processes().stream().filter(one -> one.address().equals(address)).findAny();
    }

    /** Returns the commands that turn a calling {@code java} into an idle server. */
    String becomeServer(Call call, String address, String release, Path serverHome)
            throws IOException {
        assertThat(server(address))
                .as("the server at %s when %s starts", address, release)
                .isEmpty();
        String unit = call.environment().getOrDefault(SimulatedSystemd.UNIT, "");
        Path proc = root.resolve("proc/" + call.pid());
        write(
                proc.resolve("cgroup"),
                unit.isEmpty() ? "0::/user.slice\n" : "0::/system.slice/" + unit + "\n");
        if (address.equals(address())) {
            Path sockets =
                    write(
                            proc.resolve("tcp6"),
                            "0: 00:%04X 00:0000 0A 0 0 0 0 0 1\n".formatted(PORT));
            // this link leads nowhere once the process has ended
            Files.deleteIfExists(root.resolve("proc/net/tcp6"));
            Files.createSymbolicLink(
                    root.resolve("proc/net/tcp6"),
                    Path.of("/proc/" + call.pid() + "/root" + sockets));
        }
        servers.add(
                new StandInServer(
                        ProcessHandle.of(call.pid()).orElseThrow(),
                        address,
                        release,
                        serverHome,
                        unit));
        return "exec -a \"$0\" /bin/bash -s -- \"$@\" <" + Bash.quoted(root + "/idle.sh");
    }

    private String answer(Call call) {
        try {
            return switch (call.program()) {
                case "java" -> new StandInJava(this, run).answer(call);
                case "mv", "cp", "rm", "tee" ->
                        faults.change(
                                call.pid(),
                                () -> "PATH=/usr/bin:/bin; exec " + call.program() + " \"$@\"");
                case "systemctl" ->
                        call.arguments().get(0).matches("start|stop|enable|disable")
                                ? faults.change(call.pid(), () -> systemd.answer(call))
                                : systemd.answer(call);
                case "df" ->
                        print(
                                "Filesystem Size Used Available Capacity Mounted\ndisk 0 0 %d 0%% /"
                                        .formatted(faults.diskIsFull() ? 0 : 99_000_000));
                case "nft" -> filter.answer(call);
                case "hostname" -> print(ip);
                case "journalctl" -> "true";
                default -> throw new AssertionError("not simulated: " + call);
            };
        } catch (Exception | AssertionError e) {
            errors.add(e);
            return fail(e.toString());
        }
    }

    /** Fails for what a stand-in has found, which a script may have ignored. */
    void rethrowErrors() {
        if (!errors.isEmpty()) {
            throw new AssertionError(ip + ": " + errors.get(0), errors.get(0));
        }
    }

    @Override
    public void close() throws IOException {
        processes().forEach(StandInServer::kill);
        programs.close();
    }
}
