package dev.catamaran.tool.command;

import dev.catamaran.tool.command.bridge.BridgeCommand;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.Failures;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.command.common.ToolVersion;
import dev.catamaran.tool.command.data.ExportCommand;
import dev.catamaran.tool.command.data.MigrateCommand;
import dev.catamaran.tool.command.data.VerifyCommand;
import dev.catamaran.tool.command.diagnose.DoctorCommand;
import dev.catamaran.tool.command.diagnose.ExplainCommand;
import dev.catamaran.tool.command.diagnose.PlanCommand;
import dev.catamaran.tool.command.home.BackupCommand;
import dev.catamaran.tool.command.home.InspectCommand;
import dev.catamaran.tool.command.home.RebuildCommand;
import dev.catamaran.tool.command.home.RestoreCommand;
import dev.catamaran.tool.command.home.SchemaCommand;
import dev.catamaran.tool.command.jobs.JobsCommand;
import dev.catamaran.tool.command.upgrade.AuditCommand;
import dev.catamaran.tool.command.upgrade.CompanionCommand;
import dev.catamaran.tool.command.upgrade.HoldCommand;
import dev.catamaran.tool.command.upgrade.PhaseCommand;
import dev.catamaran.tool.command.upgrade.RehearseCommand;
import dev.catamaran.tool.command.upgrade.ReleaseCommand;
import dev.catamaran.tool.command.upgrade.StatusCommand;
import dev.catamaran.tool.command.upgrade.UpgradeCommand;
import dev.catamaran.tool.home.TypedPath;
import dev.catamaran.tool.job.NoJournalException;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The tool of the operator: {@code catamaran VERB …}. */
@Command(
        name = "catamaran",
        description =
                "Upgrades a running Nacos to 2.5 or 3.x, with its services, configs and users.",
        synopsisSubcommandLabel = "VERB",
        footer = {
            "",
            "Exit codes: 0 done, 1 failed, 2 wrong usage, 3 refused (nothing changed),",
            "4 outcome unknown (check before you repeat it), 5 a step was not confirmed.",
            "doctor, upgrade check and bridge report exit with 3 if they find something.",
            "",
            "A member is started with: catamaran serve --help"
        })
public final class CatamaranTool implements Runnable {

    private static final List<Class<?>> VERBS =
            List.of(
                    UpgradeCommand.class,
                    RehearseCommand.class,
                    StatusCommand.class,
                    PhaseCommand.class,
                    HoldCommand.class,
                    ReleaseCommand.class,
                    ExplainCommand.class,
                    AuditCommand.class,
                    DoctorCommand.class,
                    PlanCommand.class,
                    SchemaCommand.class,
                    CompanionCommand.class,
                    BridgeCommand.class,
                    InspectCommand.class,
                    RebuildCommand.class,
                    BackupCommand.class,
                    RestoreCommand.class,
                    ExportCommand.class,
                    MigrateCommand.class,
                    VerifyCommand.class,
                    JobsCommand.class,
                    WarmUpCommand.class,
                    ManCommand.class,
                    CompletionCommand.class);

    @Spec private CommandSpec spec;

    private CatamaranTool(CommandSpec spec) {
        this.spec = spec;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing verb");
    }

    /** The command line with all its verbs. */
    public static CommandLine commandLine() {
        return commandLine(VERBS);
    }

    /** Reading the options of all verbs takes half a second, so a named verb stands alone. */
    private static List<Class<?>> verbsFor(String[] args) {
        List<Class<?>> named =
                VERBS.stream()
                        .filter(
                                verb ->
                                        args.length > 0
                                                && verb.getAnnotation(Command.class)
                                                        .name()
                                                        .equals(args[0]))
                        .toList();
        return named.isEmpty() ? VERBS : named;
    }

    private static CommandLine commandLine(List<Class<?>> verbs) {
        CommandLine root = new CommandLine(new CatamaranTool(CommandSpec.create()));
        verbs.forEach(root::addSubcommand);
        return withHelp(root)
                .registerConverter(Path.class, TypedPath::of)
                .setCaseInsensitiveEnumValuesAllowed(true)
                // a step, a container or a file may be named like a verb
                .setAllowSubcommandsAsOptionParameters(true)
                .setParameterExceptionHandler(CatamaranTool::misused)
                .setExecutionExceptionHandler(CatamaranTool::failed);
    }

    /** Gives every verb its help and version options. */
    private static CommandLine withHelp(CommandLine verb) {
        verb.getCommandSpec().mixinStandardHelpOptions(true).versionProvider(new ToolVersion());
        verb.getSubcommands().values().forEach(CatamaranTool::withHelp);
        return verb;
    }

    /** What is wrong, and where to read on: a whole help text would push it off the screen. */
    private static int misused(ParameterException e, String[] args) {
        CommandLine line = e.getCommandLine();
        PrintWriter err = line.getErr();
        err.println(what(e));
        UnmatchedArgumentException.printSuggestions(e, err);
        Set<String> verbs = line.getSubcommands().keySet();
        // a verb such as upgrade also runs by itself, and then its mistakes are of other kinds
        if (!verbs.isEmpty()
                && (e instanceof UnmatchedArgumentException
                        || line.getCommandSpec().positionalParameters().isEmpty())) {
            err.println("Verbs: " + verbs.stream().collect(Collectors.joining(", ")));
        }
        err.println("See: " + line.getCommandSpec().qualifiedName() + " --help");
        err.flush();
        return line.getCommandSpec().exitCodeOnInvalidInput();
    }

    private static String what(ParameterException e) {
        boolean verb =
                e instanceof UnmatchedArgumentException unmatched
                        && !unmatched.isUnknownOption()
                        && !e.getCommandLine().getSubcommands().isEmpty();
        return verb
                ? "There is no verb "
                        + String.join(" ", ((UnmatchedArgumentException) e).getUnmatched())
                : e.getMessage();
    }

    /** Broken I/O is told in a line; anything else is a fault of this program, with its trace. */
    private static int failed(Exception e, CommandLine line, CommandLine.ParseResult parsed)
            throws Exception {
        if (!(e instanceof IOException broken)) {
            throw e;
        }
        if (broken instanceof NoJournalException none) {
            return Refusals.print(none.getMessage() + ".", line.getCommandSpec());
        }
        line.getErr().println("failed: " + Failures.text(broken));
        line.getErr().flush();
        return ExitCodes.FAILED;
    }

    /** Runs one verb and ends the process with its exit code. */
    @SuppressWarnings("DefaultCharset")
    public static void main(String[] args) {
        // Java asks the user database, which has no home for system accounts and in containers
        String home = System.getenv("HOME");
        if (home != null && !new File(System.getProperty("user.home", "")).isDirectory()) {
            System.setProperty("user.home", home);
        }
        try {
            // these writers take the terminal's character set, where picocli would take UTF-8
            System.exit(
                    commandLine(verbsFor(args))
                            .setOut(new PrintWriter(System.out, true))
                            .setErr(new PrintWriter(System.err, true))
                            .execute(args));
        } catch (OutOfMemoryError e) {
            System.err.println(
                    "failed: this needs more than the "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MB that Java may take here. What was done stands. Allow more and"
                            + " run it again: JAVA_TOOL_OPTIONS=-Xmx4g catamaran …");
            System.exit(ExitCodes.FAILED);
        }
    }
}
