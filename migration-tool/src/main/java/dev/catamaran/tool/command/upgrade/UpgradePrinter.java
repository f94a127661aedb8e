package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.kubernetes.JobLauncher;
import dev.catamaran.tool.upgrade.language.Language;
import dev.catamaran.tool.upgrade.live.UpgradeJob;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.CheckText;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.OwnDefinition;
import dev.catamaran.tool.upgrade.process.ProgressTimer;
import dev.catamaran.tool.upgrade.report.NextCommands;
import dev.catamaran.tool.upgrade.report.UpgradeReport;
import dev.catamaran.tool.upgrade.report.UserVisibleChanges;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.json.JsonMapper;

/** What a run of the upgrade driver prints. */
record UpgradePrinter(CommandSpec verb, boolean json, Language language, ProgressTimer timer)
        implements AutoCloseable {

    /** Neither done nor failed: the job waits in JRAFT for a person. */
    static final int UNCONFIRMED = 5;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    /** The fields of {@code --json} after a run. */
    record Answer(
            Outcome outcome,
            String message,
            String job,
            @Nullable String report,
            List<JobProgress.StepResult> done,
            List<String> remaining,
            List<String> harm,
            List<String> summary,
            List<String> differences,
            List<String> down) {}

    /** A step of a dry run, with its commands as they are for the first node. */
    record PlannedStep(String step, String title, List<PlannedCommand> commands) {}

    record PlannedCommand(String name, List<String> arguments) {}

    /** Until it is closed, the printer also shows progress while the work is silent. */
    static UpgradePrinter open(CommandSpec verb, boolean json, Language language) {
        UpgradePrinter printer = new UpgradePrinter(verb, json, language, new ProgressTimer());
        printer.timer.start(printer::showWithTime);
        return printer;
    }

    @Override
    public void close() {
        timer.close();
    }

    void progress(String line) {
        timer.reset();
        showWithTime(line);
    }

    private void showWithTime(String line) {
        show(TIME.format(LocalTime.now(ZoneId.systemDefault())) + " " + language.translate(line));
    }

    /** Shows a Job's line of progress, which has its time already. */
    void relay(String line) {
        timer.resetForJob();
        show(line);
    }

    private void show(String line) {
        PrintWriter err = verb.commandLine().getErr();
        err.println(line);
        err.flush();
    }

    /** Prints how a Job ended, and returns its exit code. */
    int relay(JobLauncher.Result result) {
        PrintWriter out = verb.commandLine().getOut();
        out.print(result.out());
        out.flush();
        return result.exitCode();
    }

    /** As progress, since standard output holds one answer. */
    void jobEnded(UpgradeJob.Ending ending) {
        progress(
                "This job has ended, and another follows. "
                        + UpgradeReport.headline(ending.result()));
        ending.summary().stream()
                .filter(
                        line ->
                                line.startsWith("Security:  closed")
                                        || UserVisibleChanges.isLine(line))
                .forEach(this::progress);
        ending.report().ifPresent(page -> progress("Its report: " + page));
    }

    /** Prints a refusal that came after the servers were read. */
    int refusal(String why, List<String> down, int servers) {
        if (!down.isEmpty()) {
            show(language.translate(NextCommands.describeDown(down, servers)));
        }
        return refusal(why);
    }

    int refusal(String why) {
        if (json) {
            print(Map.of("outcome", Outcome.REFUSED, "message", why), List.of());
        }
        return Refusals.print(why, verb, language::translate);
    }

    /** Prints the end of a run that was interrupted before or between its jobs. */
    int interrupted(List<String> down, int servers, String command) {
        String text = "Interrupted while no step was under way.";
        List<String> lines = new ArrayList<>(List.of(text, "Go on:     " + command));
        if (!down.isEmpty()) {
            lines.add(0, NextCommands.describeDown(down, servers));
        }
        print(Map.of("outcome", Outcome.INTERRUPTED, "message", text, "down", down), lines);
        return ExitCodes.FAILED;
    }

    /** Prints the end of a handover that needed no restart. */
    int handedOver(boolean hasDefinition, boolean dryRun) {
        String text =
                !hasDefinition
                        ? "Nothing to hand over: only Kubernetes and Compose need this step."
                        : dryRun
                                ? "Your definition matches the running servers, so the handover"
                                        + " would restart none."
                                : "Handed over: your definition matches the running servers. "
                                        + OwnDefinition.HANDED_OVER;
        print(
                Map.of("outcome", dryRun ? "PLANNED" : "HANDED_OVER", "message", text),
                List.of(text));
        return ExitCodes.DONE;
    }

    int nothingToSecure(List<String> security) {
        String text = "Nothing to secure: no hole is open that this command closes.";
        print(
                Map.of("outcome", Outcome.SECURED, "message", text, "summary", security),
                Stream.concat(Stream.of(text), security.stream()).toList());
        return ExitCodes.DONE;
    }

    int unconfirmed(String why) {
        String text = why + " Add --yes to continue.";
        print(Map.of("outcome", Outcome.UNCONFIRMED, "message", text), List.of(text));
        return UNCONFIRMED;
    }

    /** Prints the check with these of its notes. JSON has them all. */
    int check(CheckResult result, List<String> shown) {
        List<String> lines = new ArrayList<>();
        int found = result.findings().size();
        if (found > 0) {
            lines.add("What blocks the upgrade:");
            lines.addAll(CheckText.findings(result.findings()));
        }
        lines.addAll(CheckText.notes(shown));
        int hidden = result.notes().size() - shown.size();
        lines.add(
                (found == 0
                                ? "Nothing blocks the upgrade."
                                : "Findings: " + found + ". No server was changed.")
                        + (hidden == 0
                                ? ""
                                : " Add --verbose for the routine notes (%d).".formatted(hidden)));
        print(result, lines);
        return found == 0 ? ExitCodes.DONE : ExitCodes.REFUSED;
    }

    int plan(UpgradeFile file, List<Step> steps) {
        List<PlannedStep> planned = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (Step step : steps) {
            List<PlannedCommand> commands = commands(file, step);
            planned.add(new PlannedStep(step.name(), step.title(), commands));
            lines.add("%-18s %s".formatted(step.name(), language.translate(step.title())));
            if (planned.size() == 1 || step.kind() != steps.get(planned.size() - 2).kind()) {
                for (PlannedCommand command : commands) {
                    lines.add(
                            "    %-18s %s"
                                    .formatted(
                                            command.name(),
                                            JsonMapper.shared()
                                                    .writeValueAsString(command.arguments())));
                }
            }
        }
        lines.add("");
        if (file.deployment().isEmpty()) {
            lines.add(
                    "Commands are shown for %s; only check-node was run."
                            .formatted(file.addresses().get(0)));
        }
        lines.add("This was a dry run: no server was changed.");
        print(Map.of("outcome", "PLANNED", "steps", planned), lines);
        return ExitCodes.DONE;
    }

    private static List<PlannedCommand> commands(UpgradeFile file, Step step) {
        boolean ofCompanion =
                step.kind() == Step.Kind.COMPANION || step.kind() == Step.Kind.STOP_COMPANION;
        String address =
                file.companion().filter(node -> ofCompanion).orElse(file.nodes().get(0)).address();
        List<PlannedCommand> commands = new ArrayList<>();
        for (CommandName name : step.kind().commands()) {
            file.arguments(name, address)
                    .forEach(arguments -> commands.add(new PlannedCommand(name.key(), arguments)));
        }
        return commands;
    }

    /**
     * Prints how a run ended, and returns the exit code.
     *
     * @param again the arguments with which the job is found again; empty if it cannot be resumed
     */
    int ending(UpgradeJob.Ending ending, int servers, String again) {
        Outcome outcome = ending.result().outcome();
        JobProgress progress = ending.result().progress();
        NextCommands commands = new NextCommands(ending.result(), again);
        List<String> lines = new ArrayList<>();
        commands.alert(servers).ifPresent(lines::add);
        lines.add(UpgradeReport.headline(ending.result()));
        if (!ending.result().message().isEmpty()) {
            lines.add(ending.result().message());
        }
        if (!ending.harm().isEmpty() && ending.result().message().isEmpty()) {
            lines.add("Applications were affected during the upgrade: " + ending.harm().get(0));
        }
        lines.addAll(ending.summary());
        lines.addAll(commands.lines());
        ending.report().ifPresent(page -> lines.add("Report:    " + page));
        print(
                new Answer(
                        outcome,
                        ending.result().message(),
                        ending.job(),
                        ending.report().map(Path::toString).orElse(null),
                        progress.done(),
                        progress.remaining().stream().map(Step::name).toList(),
                        ending.harm(),
                        ending.summary(),
                        progress.differences(),
                        ending.result().down()),
                lines);
        return switch (outcome) {
            case ROLLED_BACK ->
                    progress.differences().isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
            case UPGRADED, RESTARTED, SECURED, PAUSED -> ExitCodes.DONE;
            case UNCONFIRMED -> UNCONFIRMED;
            case REFUSED -> ExitCodes.REFUSED;
            case FAILED, INTERRUPTED, UNDONE -> ExitCodes.FAILED;
        };
    }

    void print(Object answer, List<String> lines) {
        PrintWriter out = verb.commandLine().getOut();
        if (json) {
            out.println(JsonMapper.shared().writeValueAsString(answer));
        } else {
            lines.stream().map(language::translate).forEach(out::println);
        }
        out.flush();
    }
}
