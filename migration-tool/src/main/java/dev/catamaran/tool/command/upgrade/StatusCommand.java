package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.MemberOptions;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.admin.AdminClient;
import dev.catamaran.tool.live.admin.MemberStatus;
import dev.catamaran.tool.live.admin.Reason;
import dev.catamaran.tool.live.admin.StatusText;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Shows where a cluster stands. */
@Command(
        name = "status",
        description = {
            "Shows a cluster's phase, its servers, and what the next step waits for.",
            "",
            "Asks one Catamaran member, and changes nothing."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran status --member 10.0.0.1:8848",
            "  catamaran status --member 10.0.0.1:8848 --watch",
            "",
            "Exit codes: 0 all is well, 1 there are problems or the member does not",
            "answer, 2 wrong usage, 3 refused."
        })
public final class StatusCommand implements Callable<Integer> {

    private static final int WATCH_SECONDS = 2;

    /** The fields of {@code --json}. */
    record Answer(boolean ok, List<String> problems, JsonNode status, List<Reason> reasons) {}

    private record View(Object json, List<String> lines, boolean ok) {}

    @Spec private CommandSpec spec;

    @Mixin private MemberOptions options;

    @Option(
            names = "--watch",
            description = "Ask every 2 s until Ctrl-C, and print the status whenever it changes.")
    private boolean watch;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return options.run(spec, member -> watch ? watch(member) : show(read(member)));
    }

    private static View read(AdminClient member) throws IOException {
        JsonNode json = member.statusJson();
        MemberStatus status = AdminClient.bind(json, MemberStatus.class);
        List<Reason> reasons;
        try {
            reasons = member.explain();
        } catch (IOException noDecidingMember) {
            // the status matters most when no member decides, as late in the hand-over
            reasons = List.of();
        }
        List<String> problems = status.problems();
        return new View(
                new Answer(problems.isEmpty(), problems, json, reasons),
                StatusText.of(status, reasons),
                problems.isEmpty());
    }

    private int show(View view) {
        options.printJson(spec, view.json());
        if (!options.json()) {
            PrintWriter out = spec.commandLine().getOut();
            view.lines().forEach(out::println);
            out.flush();
        }
        return view.ok() ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    /** Goes on while the member restarts, and ends when nobody reads the output any more. */
    private int watch(AdminClient member) throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        List<String> shown = List.of();
        while (!out.checkError() && !System.out.checkError()) {
            View view;
            try {
                view = read(member);
            } catch (IOException e) {
                if (e instanceof RefusedException && shown.isEmpty()) {
                    throw e;
                }
                String why = options.unreachable(e);
                view = new View(Map.of("failed", why), List.of(why), false);
            }
            // an age grows by itself, which is no change
            List<String> now =
                    view.lines().stream().map(line -> line.replaceAll("\\d+ s ago", "")).toList();
            if (!now.equals(shown)) {
                if (!options.json()) {
                    out.println(
                            "--- "
                                    + LocalTime.now(ZoneId.systemDefault())
                                            .format(DateTimeFormatter.ofPattern("HH:mm:ss")));
                }
                show(view);
                shown = now;
            }
            TimeUnit.SECONDS.sleep(WATCH_SECONDS);
        }
        return ExitCodes.DONE;
    }
}
