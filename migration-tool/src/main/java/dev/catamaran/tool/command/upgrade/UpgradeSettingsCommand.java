package dev.catamaran.tool.command.upgrade;

import dev.catamaran.registry.settings.LoginHints;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.companion.PrivateFile;
import dev.catamaran.tool.companion.RunningServer;
import dev.catamaran.tool.companion.Setting;
import dev.catamaran.tool.companion.SettingsReport;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.SchemaException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** Reads the real settings of a Nacos server, and tells what an upgrade does with each. */
@Command(
        name = "settings",
        description = {
            "Reads a server's real settings, and tells what becomes of each.",
            "",
            "Run it on the node, as the server's user. It reads the files, options and variables of"
                    + " the running process, and prints no values. Name the saved file in"
                    + " CATAMARAN_SETTINGS for serve, companion, schema and upgrade home."
        },
        footer = {
            "",
            "Example:",
            "  catamaran upgrade settings /opt/nacos --pid 4711 --save settings.json",
            "",
            "Exit codes: 0 read, also with findings; 1 failed; 2 wrong usage;",
            "3 the settings cannot be read."
        })
final class UpgradeSettingsCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "HOME", description = "The folder with conf and data.")
    private Path home = Path.of("");

    @Option(
            names = "--pid",
            paramLabel = "PID",
            description =
                    "The server's java process. Without it, the file of --save is read, or else"
                            + " only the home.")
    private @Nullable Long pid;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Where the reading is kept, with its secrets, for the owner alone.")
    private @Nullable Path save;

    @Option(names = "--nacos", paramLabel = "DIR", description = "An unpacked Nacos 2.x to check.")
    private @Nullable Path nacos;

    @Option(
            names = "--address",
            paramLabel = "IP:PORT",
            description = "This node's address, whose port must be the server's.")
    private @Nullable String address;

    @Option(
            names = "--salt",
            paramLabel = "TEXT",
            description = "The key of the digests in the JSON, by which nodes can be compared.")
    private String salt = "";

    @Option(names = "--offline", description = "With --pid: all servers will stop together.")
    private boolean offline;

    @Option(names = "--json", description = "Print the result as one line of JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        if (address != null && Member.parse(address).isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), address + " is no address: write IP:PORT");
        }
        if (!Files.isDirectory(home.resolve("conf"))) {
            return Refusals.print(
                    home + " is not a server's home. Name the folder that holds conf and data.",
                    spec);
        }
        try {
            print(
                    SettingsReport.of(
                            home,
                            read(),
                            Optional.ofNullable(nacos),
                            Optional.ofNullable(address).flatMap(Member::parse),
                            salt,
                            System.getenv()));
            return ExitCodes.DONE;
        } catch (Refusal | SchemaException refusal) {
            return Refusals.print(String.valueOf(refusal.getMessage()), spec);
        }
    }

    private DatabaseSettings read() throws IOException, Refusal {
        if (pid == null) {
            return save == null
                    ? DatabaseSettings.read(home, System.getenv())
                    : DatabaseSettings.saved(save);
        }
        ProcessSettings process =
                DatabaseSettings.forUpgrade(RunningServer.read(home, pid), offline);
        if (save != null) {
            PrivateFile.replace(save, process.toJson());
        }
        return DatabaseSettings.of(process);
    }

    private void print(SettingsReport report) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(JsonMapper.shared().writeValueAsString(report));
        } else {
            out.println("logins: " + LoginHints.word(report.logins()));
            for (Setting setting : report.settings()) {
                out.printf(
                        "%-12s %s (%s)%s%s%n",
                        setting.fate().name().toLowerCase(Locale.ROOT),
                        setting.key(),
                        setting.source(),
                        setting.effect().isEmpty() ? "" : ": " + setting.effect(),
                        setting.needsAccept() ? ". Needs --accept." : "");
            }
            report.notes().forEach(note -> out.println("note: " + note));
            report.findings().forEach(finding -> out.println("finding: " + finding.text()));
        }
        out.flush();
    }
}
