package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the ssh commands of one driver process in local shells, on {@link SimulatedHost}s. */
final class SimulatedSsh implements ProgramRunner {

    private static final Pattern SCRIPT_LENGTH = Pattern.compile("(?<=bs=)\\d+");

    /**
     * The files of {@code /proc} that would tell of this machine, and not of the simulated host.
     */
    private static final Pattern MACHINE_FILES =
            Pattern.compile("/proc/(?=net/|meminfo|[^ /]+/(cgroup|comm)\\b)");

    /**
     * Saves time in polls and in the most frequent call, and lets a temporary folder in memory
     * count as a disk.
     */
    private static final String PRELUDE =
            """
            sleep() { command sleep 0.05; }
            id() { if [ "$*" = -un ]; then echo "$USER"; else command id "$@"; fi; }
            stat() { if [[ $* = *%T* ]]; then echo xfs; else command stat "$@"; fi; }
            """;

    /** An ssh command and its input, one character for each byte. */
    private record Request(SimulatedHost host, String remote, String input) {

        boolean isAction() {
            return SCRIPT_LENGTH.matcher(remote).find();
        }

        String name() {
            return host.ip
                    + " "
                    + (isAction() ? remote.replaceFirst(".* catamaran-", "") : "traffic");
        }

        Request onHost() {
            Matcher length = SCRIPT_LENGTH.matcher(remote);
            if (!length.find()) {
                return this;
            }
            int end = Integer.parseInt(length.group());
            String script =
                    PRELUDE
                            + MACHINE_FILES
                                    .matcher(input.substring(0, end))
                                    .replaceAll(host.root + "$0");
            return new Request(
                    host, length.replaceFirst("" + script.length()), script + input.substring(end));
        }
    }

    private interface Runner<T> {
        T run(List<String> command, Input input) throws IOException, InterruptedException;
    }

    private final ScenarioRun run;
    private final Map<String, SimulatedHost> hosts;

    /** Polls and renewals repeat a host's last request, and are answered without a shell. */
    private final Map<Request, Output> lastAnswers = new HashMap<>();

    Path job;

    SimulatedSsh(ScenarioRun run, Map<String, SimulatedHost> hosts) {
        this.run = run;
        this.hosts = hosts;
    }

    private Request request(List<String> command, Input input) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        input.writeTo(bytes);
        return new Request(
                hosts.get(command.get(command.size() - 2)),
                command.get(command.size() - 1),
                bytes.toString(ISO_8859_1));
    }

    private <T> T execute(Request request, Runner<T> runner)
            throws IOException, InterruptedException {
        SimulatedHost host = request.host();
        lastAnswers
                .keySet()
                .removeIf(
                        last -> last.host().equals(host) && last.isAction() == request.isAction());
        for (StandInServer server : host.processes()) {
            if (server.release().equals(Setup.MEMBER)) {
                server.data().write("upgrade.state", "catamaran.phase=" + run.processes().phase());
            }
        }
        Request local = request.onHost();
        T result =
                runner.run(
                        host.login(host.faults.beginCall(), local.remote()),
                        out -> out.write(local.input().getBytes(ISO_8859_1)));
        host.rethrowErrors();
        host.faults.endCall();
        return result;
    }

    @Override
    public void run(CommandName name, String address, List<List<String>> lists, Input input)
            throws StepFailedException, InterruptedException {
        Runner<Optional<StepFailedException>> runner =
                (command, script) -> {
                    try {
                        new CommandProcess(run.folder(), job, SimulatedHost.LIMIT)
                                .run(name, address, List.of(command), script);
                        return Optional.empty();
                    } catch (StepFailedException failed) {
                        return Optional.of(failed);
                    }
                };
        try {
            for (List<String> command : lists) {
                Request request = request(command, input);
                Optional<StepFailedException> failure =
                        run.faults().call(request.name(), () -> execute(request, runner));
                if (failure.isPresent()) {
                    throw failure.get();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Output askWithin(List<String> command, Input input, Duration limit)
            throws IOException, InterruptedException {
        Request request = request(command, input);
        return run.faults().call(request.name(), () -> answer(request));
    }

    private Output answer(Request request) throws IOException, InterruptedException {
        if (!request.isAction() && request.input().contains("/dev/tcp/")) {
            // the request timer waits in real time, and RequestTimerTest runs it
            return new Output(0, "running", "");
        }
        Output output = lastAnswers.get(request);
        if (output == null || output.exitCode() != 0) {
            output =
                    execute(
                            request,
                            (command, input) ->
                                    CommandProcess.capture(
                                            new ProcessBuilder(command),
                                            input,
                                            SimulatedHost.LIMIT));
            lastAnswers.put(request, output);
        } else if (!request.isAction()) {
            request.host().filter.renew();
        }
        return output;
    }

    @Override
    public Output ask(List<String> command, Input input, OutputStream out) {
        throw new AssertionError("not simulated: " + command);
    }

    @Override
    public Process open(List<String> command) throws IOException {
        Request request = request(command, Input.NONE);
        try {
            // a kill must not leave a shell that waits for its script
            run.faults().call(request.name(), () -> request);
            return ProgramRunner.super.open(request.host().login("unlimited", request.remote()));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
