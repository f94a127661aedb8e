package dev.catamaran.tool.command.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.companion.Companion;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** Prepares a Nacos server that serves configuration and logins for the members, and starts it. */
@Command(
        name = "companion",
        description = {
            "Prepares a Nacos server that serves configuration and authentication for the members.",
            "",
            "Writes the settings for a Nacos distribution of 2.3 to 2.5 in config mode from a"
                + " member's home (same database, secret and context path), and starts it or prints"
                + " the command. If the database needs additions, prints their DDL instead. The"
                + " distribution, the member's home and the database are only read."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran companion --nacos /opt/nacos-2.5.5 --home /home/nacos",
            "  catamaran companion --nacos /opt/nacos-2.5.5 --home /home/nacos --start",
            "",
            "Exit codes: 0 prepared; 1 the started server failed; 2 wrong usage;",
            "3 refused, nothing was written."
        })
public final class CompanionCommand implements Callable<Integer> {

    private static final int STOP_SECONDS = 30;

    @Spec private CommandSpec spec;

    @Option(
            names = "--nacos",
            required = true,
            paramLabel = "DIR",
            description = "Unpacked Nacos distribution: the folder with conf and target.")
    private Path nacos = Path.of("");

    @Option(
            names = "--home",
            required = true,
            paramLabel = "HOME",
            description = "Home of a member, whose settings are copied.")
    private Path home = Path.of("");

    @Option(
            names = "--address",
            paramLabel = "IP:PORT",
            description =
                    "Address of the companion; default: the member's, with the first port from 10"
                            + " above that collides with no member.")
    private @Nullable String address;

    @Option(
            names = "--companions",
            split = ",",
            paramLabel = "IP:PORT",
            description = "All companions, this one included; default: this one alone.")
    private List<String> companions = new ArrayList<>();

    @Option(
            names = "--companion-home",
            paramLabel = "DIR",
            description = "Folder for its settings, cache and logs; default: HOME-companion.")
    private @Nullable Path companionHome;

    @Option(
            names = "--java",
            paramLabel = "FILE",
            description = "The java program that runs it; default: the one that runs this tool.")
    private Path java = Path.of(System.getProperty("java.home"), "bin", "java");

    @Option(names = "--start", description = "Run it in the foreground until it ends.")
    private boolean start;

    @Option(names = "--json", description = "Print the result as one line of JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!Files.isRegularFile(java) || !Files.isExecutable(java)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--java " + java + " is not a program: name bin/java of a Java installation");
        }
        Companion companion;
        try {
            companion =
                    Companion.prepare(
                            new Companion.Request(
                                    nacos,
                                    home,
                                    Optional.ofNullable(companionHome),
                                    Optional.ofNullable(address).map(this::parse),
                                    companions.stream().map(this::parse).toList(),
                                    java.toAbsolutePath().toString(),
                                    start),
                            System.getenv());
        } catch (Refusal refusal) {
            return Refusals.print(String.valueOf(refusal.getMessage()), spec);
        }
        print(companion);
        if (!companion.ready()) {
            return Refusals.print(
                    "Nacos "
                            + companion.version()
                            + " and the old servers cannot share this database yet:\n  "
                            + String.join("\n  ", companion.problems())
                            + (companion.ddl().isEmpty()
                                    ? "\nRepair that and try again."
                                    : ("\n"
                                           + "Back the database up, run the printed DDL or this"
                                           + " command, and try again:\n"
                                           + "  catamaran schema apply --home %s --to %s")
                                            .formatted(home, companion.version())),
                    spec);
        }
        return start ? run(companion) : ExitCodes.DONE;
    }

    private Member parse(String text) {
        return Member.parse(text)
                .filter(parsed -> text.matches(".*:\\d+"))
                .orElseThrow(
                        () ->
                                new ParameterException(
                                        spec.commandLine(),
                                        text
                                                + " is no address: write IP:PORT, with a port above"
                                                + " 1000"));
    }

    private void print(Companion companion) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(JsonMapper.shared().writeValueAsString(companion));
        } else if (!companion.ready()) {
            companion.ddl().forEach(out::println);
        } else {
            out.printf(
                    "Nacos %s is prepared as a companion at %s, in %s.%n",
                    companion.version(), companion.address(), companion.home());
            companion.notes().forEach(out::println);
            out.println("Set on every member:");
            out.println("  catamaran.config.upstream=" + companion.upstream());
            if (!start) {
                out.println("Start it with --start, or with:");
                List<String> words = new ArrayList<>(List.of("env"));
                companion.environment().forEach((name, value) -> words.add(name + "=" + value));
                words.addAll(companion.command());
                out.println(
                        "  "
                                + words.stream()
                                        .map(argument -> "'" + argument.replace("'", "'\\''") + "'")
                                        .collect(joining(" ")));
            }
        }
        out.flush();
    }

    /** The server's output goes to standard error, so that standard output stays the result. */
    private int run(Companion companion) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(companion.command())
                        .directory(new File(companion.home()))
                        .redirectErrorStream(true);
        builder.environment().putAll(companion.environment());
        Process server = builder.start();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> stop(server.toHandle()), "companion-stop"));
        PrintWriter err = spec.commandLine().getErr();
        try (BufferedReader output = server.inputReader(UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                err.println(line);
                err.flush();
            }
        }
        int code = server.waitFor();
        err.println(
                "The companion ended with exit code "
                        + code
                        + ". Its logs are in "
                        + Path.of(companion.home(), "logs"));
        err.flush();
        return code == 0 ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private static void stop(ProcessHandle server) {
        server.destroy();
        server.onExit().completeOnTimeout(server, STOP_SECONDS, TimeUnit.SECONDS).join();
        server.destroyForcibly();
    }
}
