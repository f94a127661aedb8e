package dev.catamaran.tool.command.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.companion.SuccessorSettings;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.upgrade.home.DataCopy;
import dev.catamaran.tool.upgrade.home.StoppedHome;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * Runs the verbs that a host script calls in the test's JVM, with the caller's variables and
 * streams.
 */
public record NodeVerbs(Map<String, String> environment, InputStream in, OutputStream out) {

    /** Simulated servers write no real records, so data that would be converted is only copied. */
    private static final DataCopy COPY = new DataCopy(OptionalInt.empty(), () -> RecordSet.EMPTY);

    /** Runs {@code upgrade settings}. */
    public void settings(List<String> arguments) throws IOException {
        execute(new CommandLine(new UpgradeSettingsCommand()), arguments);
    }

    /**
     * Runs {@code upgrade home}, whose command would take the variables and streams of this JVM.
     */
    public void home(List<String> arguments) throws IOException, Refusal {
        CommandLine command = new CommandLine(new UpgradeHomeCommand());
        ParseResult parsed = command.parseArgs(arguments.toArray(String[]::new));
        Path home = parsed.matchedPositional(1).getValue();
        Path nacos = parsed.matchedOptionValue("--nacos", null);
        Member address = Member.parse(parsed.matchedOptionValue("--address", "")).orElse(null);
        switch (arguments.get(0)) {
            case "pack" -> StoppedHome.at(home).pack(out);
            case "unpack" -> StoppedHome.at(home).unpack(in);
            case "edit-settings" ->
                    SuccessorSettings.write(nacos, home, address, environment, true);
            case "for-nacos2" -> StoppedHome.at(home).forNacos2(nacos, address, environment);
            case "set-aside" ->
                    COPY.inPlace(home.resolve("data"), parsed.matchedOptionValue("--release", ""));
            case "for-release" -> {
                DatabaseSettings settings = DatabaseSettings.read(home, environment);
                if (settings.standalone() || settings.offline()) {
                    SuccessorSettings.write(nacos, home, address, environment);
                    if (settings.offline()) {
                        Files.copy(
                                home.resolve("conf/cluster.conf"),
                                nacos.resolve("conf/cluster.conf"),
                                StandardCopyOption.REPLACE_EXISTING);
                    }
                    COPY.toHome(
                            home.resolve("data"),
                            nacos,
                            ServerJar.read(nacos.resolve(ServerJar.PATH)).orElseThrow().version());
                } else {
                    StoppedHome.at(home).forRelease(nacos, address, COPY.served(), environment);
                }
            }
            default -> execute(command, arguments);
        }
    }

    private void execute(CommandLine command, List<String> arguments) throws IOException {
        StringWriter errors = new StringWriter();
        command.setOut(new PrintWriter(out, true, UTF_8)).setErr(new PrintWriter(errors));
        if (command.execute(arguments.toArray(String[]::new)) != 0) {
            throw new IOException(errors.toString());
        }
    }
}
