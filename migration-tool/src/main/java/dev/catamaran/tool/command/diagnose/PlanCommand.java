package dev.catamaran.tool.command.diagnose;

import dev.catamaran.tool.command.common.ClusterLogin;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.MemberUrl;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.explain.LiveVersion;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ClusterAccess;
import dev.catamaran.tool.plan.PathJson;
import dev.catamaran.tool.plan.PathPlanner;
import dev.catamaran.tool.plan.PathText;
import dev.catamaran.tool.plan.Situation;
import dev.catamaran.tool.plan.VersionRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Plans the way from one version to another. */
@Command(
        name = "plan",
        description = {
            "Plans the way from one version of Nacos to another and changes nothing: hops and why,"
                    + " hard stops, what to prepare, commands, how long, and from where there is no"
                    + " way back."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran plan --from 1.4.2 --to 2.5.5",
            "  catamaran plan --from http://10.0.0.1:8848 --to 2.5.5 --json",
            "  catamaran plan --from /home/nacos --to 2.5.5",
            "",
            "Exit codes: 0 there is a way; 3 every way is closed, with the reasons;",
            "2 wrong usage."
        })
public final class PlanCommand implements Callable<Integer> {

    private static final int MAX_NODES = 1_000;

    @Spec private CommandSpec spec;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "VERSION|HOME|URL",
            description =
                    "Version that the servers run (1.4.6, or 1.4.x for any of that line), the home"
                            + " of one of them, or its address (http://ip:port).")
    private String from = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "VERSION",
            description = "Version wanted.")
    private String to = "";

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description =
                    "How many servers; default 3, or what the address tells. 1 is standalone.")
    private @Nullable Integer nodes;

    @Option(
            names = "--storage",
            paramLabel = "KIND",
            description =
                    "Where the configuration lives: embedded, external or unknown; default unknown,"
                            + " or what the address tells.")
    private Situation.@Nullable Storage storage;

    @Option(
            names = "--records",
            paramLabel = "N",
            description = "How many persistent instances and services, for the estimate.")
    private @Nullable Long records;

    @Mixin private ClusterLogin login = new ClusterLogin();

    @Option(names = "--json", description = "Print the plan as JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        Situation situation;
        if (ServerAddress.looksLike(from.strip()) || from.matches("(\\[.+]|[\\w.-]+):\\d+(/.*)?")) {
            try {
                situation = ofLive();
            } catch (RefusedException refused) {
                return Refusals.print(refused.getMessage() + ".", spec);
            }
        } else if (VersionRange.parse(from).isEmpty() && Files.exists(Path.of(from))) {
            situation = ofHome(Path.of(from));
        } else {
            situation = ofVersion();
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println(json ? PathJson.of(situation) : PathText.of(situation).stripTrailing());
        out.flush();
        return PathPlanner.advised(situation).isPresent() ? ExitCodes.DONE : ExitCodes.REFUSED;
    }

    private Situation ofVersion() {
        return situation(version(from, "--from", spec), 3, Situation.Storage.UNKNOWN);
    }

    private Situation ofLive() throws IOException {
        URI base = MemberUrl.of(from, spec);
        ClusterAccess access = login.access(List.of(from), List.of(base), spec);
        LiveVersion live = LiveVersion.ask(base, access);
        if (live.listRefused() && !live.standalone() && (nodes == null || storage == null)) {
            throw new RefusedException(
                    access.refusedBy(base).getMessage()
                            + "; or give --nodes and --storage, which it did not tell");
        }
        String text =
                live.version()
                        .orElseThrow(
                                () ->
                                        wrong(
                                                from
                                                        + " does not tell its version ("
                                                        + live.trouble()
                                                                .orElse("it is older than" + " 1.3")
                                                        + "): name it, --from 1.1.4"));
        if (text.startsWith("Catamaran")) {
            throw wrong(
                    from
                            + " is a member of Catamaran, which carries its cluster over by phases"
                            + " and not by hops. See where it is: catamaran explain "
                            + from);
        }
        if (!access.context().equals(ClusterAccess.DEFAULT_CONTEXT)) {
            PrintWriter err = spec.commandLine().getErr();
            err.printf(
                    "The servers have the context path %s: write NODE:8848%s for NODE:8848 and for"
                            + " NODE:8848/nacos in the commands.%n",
                    access.context().isEmpty() ? "/" : access.context(), access.context());
            err.flush();
        }
        Situation found =
                situation(
                        version(text, "--from", spec), Math.max(1, live.members()), live.storage());
        return new Situation(
                found.source(),
                found.target(),
                found.nodes(),
                live.standalone(),
                found.storage(),
                found.records());
    }

    private Situation ofHome(Path home) throws IOException {
        PlannedHome.Reading reading = PlannedHome.read(home);
        if (reading instanceof PlannedHome.Reading.Unusable unusable) {
            throw wrong("--from " + home + ": " + unusable.why());
        }
        PlannedHome planned = ((PlannedHome.Reading.Known) reading).home();
        PrintWriter err = spec.commandLine().getErr();
        planned.notes().forEach(err::println);
        err.flush();
        return situation(planned.version(), planned.nodes(), planned.storage(), planned.records());
    }

    private Situation situation(VersionRange at, int known, Situation.Storage found) {
        return situation(at, known, found, OptionalLong.empty());
    }

    private Situation situation(
            VersionRange at, int known, Situation.Storage found, OptionalLong counted) {
        int count = nodes == null ? known : nodes;
        if (count < 1 || count > MAX_NODES) {
            throw wrong("--nodes is " + count + ", allowed is 1 to " + MAX_NODES);
        }
        if (records != null && records < 0) {
            throw wrong("--records is negative: " + records);
        }
        return new Situation(
                at,
                version(to, "--to", spec),
                count,
                count == 1,
                storage == null ? found : storage,
                records == null ? counted : OptionalLong.of(records));
    }

    static VersionRange version(String text, String option, CommandSpec verb) {
        String home = option.equals("--from") ? ", and there is no such home" : "";
        return VersionRange.parse(text)
                .orElseThrow(
                        () ->
                                new ParameterException(
                                        verb.commandLine(),
                                        option
                                                + " "
                                                + text
                                                + " is no version"
                                                + home
                                                + ": write for example 2.0.3, or 2.0.x for any"
                                                + " release of that line"));
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
