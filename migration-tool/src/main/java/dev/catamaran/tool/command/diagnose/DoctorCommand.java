package dev.catamaran.tool.command.diagnose;

import dev.catamaran.tool.command.common.ClusterLogin;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.MemberUrl;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.explain.ClientLogins;
import dev.catamaran.tool.explain.Explain;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.plan.VersionRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Tells what is wrong with a running cluster, and what would go wrong at the next step. */
@Command(
        name = "doctor",
        description = {
            "Tells what is wrong with a running cluster, and what would go wrong next.",
            "",
            "Asks the members named and everybody in their lists, Nacos servers of 1.3 to 3.x and"
                + " Catamaran members, and changes nothing. Looks at the ports, the clock and the"
                + " logins of each Nacos server as well. Where a Catamaran member is there, its"
                + " preflight tells which restart or listing would make a Nacos 2.0 or 2.1 server"
                + " fall back to 1.X."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran doctor --members 10.0.0.1:8848,10.0.0.2:8848,10.0.0.3:8848",
            "  catamaran doctor --members 10.0.0.1:8848 --to 2.2.3",
            "  catamaran doctor --members http://10.0.0.1:8848 --json",
            "",
            "Exit codes: 0 nothing found; 2 wrong usage; 3 found something, read it before",
            "the next step."
        })
public final class DoctorCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Option(
            names = {"--members", "--member"},
            required = true,
            split = ",",
            paramLabel = "ADDRESS",
            description = "Members to ask, ip:port or http://ip:port, separated by commas.")
    private List<String> members = new ArrayList<>();

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description =
                    "The target version: says whether catamaran upgrade goes there, and what"
                            + " replacing the servers by hand would lose.")
    private @Nullable String to;

    @Option(
            names = "--access-log",
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "Access logs of the servers. While authentication is disabled, they show which"
                            + " clients have credentials already.")
    private List<Path> accessLogs = new ArrayList<>();

    @Mixin private ClusterLogin login = new ClusterLogin();

    @Option(names = "--json", description = "Print the findings as JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        List<URI> addresses =
                members.stream()
                        .filter(one -> !one.isBlank())
                        .map(one -> MemberUrl.of(one, spec))
                        .toList();
        if (addresses.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--members names no address");
        }
        Optional<VersionRange> planned =
                Optional.ofNullable(to).map(text -> PlanCommand.version(text, "--to", spec));
        Explain.Answer answer;
        try {
            answer =
                    Explain.examine(
                            addresses,
                            planned,
                            login.access(members, addresses, spec),
                            ClientLogins.read(accessLogs));
        } catch (RefusedException refused) {
            return Refusals.print(refused.getMessage() + ".", spec);
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println(json ? answer.json() : answer.text().stripTrailing());
        out.flush();
        return answer.warns() ? ExitCodes.REFUSED : ExitCodes.DONE;
    }
}
