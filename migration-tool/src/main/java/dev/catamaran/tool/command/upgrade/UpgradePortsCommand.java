package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.node.PortProbe;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.json.JsonMapper;

/** Tests the ports between the nodes; it runs on all of them at once. */
@Command(
        name = "ports",
        description = {
            "Tests the HTTP, raft and gRPC ports between this node and its peers.",
            "",
            "Run it on all nodes at once. It listens on this node's free ports, tries those of the"
                    + " peers for up to 15 s, prints the result, and keeps listening until its"
                    + " standard input ends."
        },
        footer = {
            "",
            "Example:",
            "  catamaran upgrade ports --self 10.0.0.1:8848 --peer 10.0.0.2:8848",
            "",
            "Exit codes: 0 tested, whatever the result; 2 wrong usage."
        })
final class UpgradePortsCommand implements Callable<Integer> {

    private static final Duration LIMIT = Duration.ofSeconds(15);

    record Result(List<Integer> inUse, List<String> unreachable) {}

    /** Reads the address of a server whose four ports all exist. */
    static final class Address implements ITypeConverter<Member> {
        @Override
        public Member convert(String text) {
            return Member.parse(text)
                    .filter(server -> server.port() + PortProbe.HIGHEST_OFFSET <= 65_535)
                    .orElseThrow(
                            () ->
                                    new TypeConversionException(
                                            "write HOST:PORT, with a port from 1001 to 64534"));
        }
    }

    @Spec private CommandSpec spec;

    @Option(
            names = "--self",
            required = true,
            paramLabel = "HOST:PORT",
            converter = Address.class,
            description = "A server on this node; may be repeated.")
    private List<Member> self = new ArrayList<>();

    @Option(
            names = "--peer",
            arity = "1..*",
            paramLabel = "HOST:PORT",
            converter = Address.class,
            description = "A server on another node; may be repeated.")
    private List<Member> peers = new ArrayList<>();

    @Option(names = "--json", description = "Print one line of JSON on standard output.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        try (PortProbe check = PortProbe.listen(self)) {
            Result result = new Result(check.inUse(), PortProbe.unreachable(peers, LIMIT));
            PrintWriter out = spec.commandLine().getOut();
            if (json) {
                out.println(JsonMapper.shared().writeValueAsString(result));
            } else {
                out.println("In use on this node: " + listed(result.inUse()));
                out.println("Unreachable: " + listed(result.unreachable()));
                out.println("Still listening for the peers; end with Ctrl-D.");
            }
            out.flush();
            System.in.transferTo(OutputStream.nullOutputStream());
        }
        return ExitCodes.DONE;
    }

    private static String listed(List<?> items) {
        return items.isEmpty()
                ? "none"
                : String.join(", ", items.stream().map(Object::toString).toList());
    }
}
