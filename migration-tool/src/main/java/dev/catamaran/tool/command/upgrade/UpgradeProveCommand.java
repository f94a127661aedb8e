package dev.catamaran.tool.command.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.catamaran.tool.command.common.Failures;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.callers.ReadSample;
import dev.catamaran.tool.upgrade.node.TrialStart;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Starts a node's Nacos 2.x once, while there is still a way back. */
@Command(
        name = "prove",
        description = {
            "Starts the target once with this node's settings, apart from the cluster.",
            "",
            "A copy of the distribution runs on free loopback ports with the real database. It must"
                    + " publish, serve and delete a config in the group CATAMARAN_UPGRADE. If"
                    + " authentication is enabled, pass an administrator's name and password on two"
                    + " lines of standard input."
        },
        footer = {
            "",
            "Example:",
            "  catamaran upgrade prove /opt/nacos --nacos /opt/nacos-2 \\",
            "      --address 10.0.0.1:8848 --java-home /opt/jdk --work-dir /var/tmp",
            "",
            "Exit codes: 0 it served, 1 it did not, 2 wrong usage."
        })
final class UpgradeProveCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "HOME", description = "The home of this node's server.")
    private Path home = Path.of("");

    @Option(
            names = "--nacos",
            required = true,
            paramLabel = "DIR",
            description = "The unpacked Nacos 2.3 to 2.5. It is only read.")
    private Path nacos = Path.of("");

    @Option(
            names = "--address",
            required = true,
            paramLabel = "HOST:PORT",
            converter = UpgradePortsCommand.Address.class,
            description = "This node's address in the member list.")
    private @Nullable Member address;

    @Option(
            names = "--java-home",
            required = true,
            paramLabel = "DIR",
            description = "The Java that Nacos 2.x will run on.")
    private Path javaHome = Path.of("");

    @Option(
            names = "--work-dir",
            required = true,
            paramLabel = "DIR",
            description = "Where the copy is made. After a failure its logs stay there.")
    private Path workDir = Path.of("");

    @Option(
            names = "--no-compare",
            description = "Do not require the configs and users of the server at --address.")
    private boolean noCompare;

    @Option(
            names = "--replay",
            description =
                    "Require the same answers as the server at --address gives, to some stored"
                            + " configs and to the reads that the driver sends as JSON on the first"
                            + " line of standard input.")
    private boolean replay;

    @Option(names = "--json", description = "Print one JSON object on standard output.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        Replies replies = new Replies(spec, json);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try {
            Optional<ReadSample> sample = replay ? Optional.of(readSample(in)) : Optional.empty();
            TrialStart trial =
                    new TrialStart(
                            home,
                            nacos,
                            requireNonNull(address),
                            javaHome,
                            workDir,
                            !noCompare,
                            sample);
            String served = trial.run(System.getenv(), () -> readLogin(in));
            return replies.done(served.lines().toList(), List.of());
        } catch (TrialStart.Failure failure) {
            return replies.failed(String.valueOf(failure.getMessage()), failure.log());
        } catch (IOException e) {
            return replies.failed(Failures.text(e), List.of());
        }
    }

    private static ReadSample readSample(BufferedReader in) throws IOException {
        try {
            return JsonMapper.shared()
                    .readerFor(ReadSample.class)
                    .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .readValue(requireNonNullElse(in.readLine(), ""));
        } catch (JacksonException e) {
            // the parser's message could quote a password that was typed there
            throw new IOException(
                    "with --replay, standard input must begin with a line such as {\"reads\":[]}");
        }
    }

    private static Credentials readLogin(BufferedReader in) throws IOException {
        return new Credentials(
                requireNonNullElse(in.readLine(), ""), requireNonNullElse(in.readLine(), ""));
    }
}
