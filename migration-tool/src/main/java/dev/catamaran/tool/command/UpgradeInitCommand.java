package dev.catamaran.tool.command;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.LiveServer;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.rebuild.Member;
import dev.catamaran.tool.upgrade.file.Example;
import dev.catamaran.tool.upgrade.live.HttpCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes an upgrade file for a running cluster. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = {
            "Writes an upgrade file with a running cluster's nodes and example commands.",
            "",
            "The cluster is only read. Adapt the commands before you use the file."
        },
        footer = {
            "",
            "Example:",
            "  catamaran upgrade init --member 10.0.0.1:8848 --for compose",
            "",
            "Exit codes: 0 written, 1 failed, 2 wrong usage, 3 refused."
        })
final class UpgradeInitCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Option(
            names = "--member",
            required = true,
            paramLabel = "ADDRESS",
            description = "Any server of the cluster, as HOST:PORT or a URL.")
    private String member = "";

    @Option(
            names = "--for",
            paramLabel = "KIND",
            description = "How the servers run: systemd (over ssh; default), compose or kubectl.")
    private Example example = Example.SYSTEMD;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "The file to write, which must not exist; default upgrade.yaml.")
    private Path out = Path.of("upgrade.yaml");

    @Option(names = "--json", description = "Print the outcome as JSON.")
    private boolean json;

    @Mixin private AdminLogin login;

    @Override
    public Integer call() throws IOException {
        ServerAddress address = MemberOptions.address(member, spec);
        if (Files.exists(out)) {
            return Refusals.print(out + " exists. Name another file with --out.", spec);
        }
        Credentials credentials = login.credentials(spec);
        String contextPath;
        List<Member> members = new ArrayList<>();
        try (LiveServer server = new LiveServer(address, credentials)) {
            contextPath = server.locate().context();
            try (HttpCluster cluster = new HttpCluster(contextPath, credentials, "")) {
                for (String listed : cluster.members(URI.create(address.root()).getAuthority())) {
                    // these addresses become arguments of commands, so nothing else is taken
                    Optional<Member> parsed =
                            Member.parse(listed).filter(one -> one.host().matches("[\\w\\[].*"));
                    if (parsed.isEmpty()) {
                        return Refusals.print(
                                "the member list has an entry that is not HOST:PORT. Correct"
                                        + " cluster.conf first.",
                                spec);
                    }
                    members.add(parsed.get());
                }
            }
        } catch (IOException e) {
            if (e instanceof RefusedException || e.getCause() instanceof RefusedException) {
                return Refusals.print(e.getMessage() + ".", spec);
            }
            throw new IOException(
                    "the member list cannot be read: %s. Name a running Nacos 1.3 or later"
                            .formatted(e.getMessage()),
                    e);
        }
        if (members.size() < 3) {
            return Refusals.print(
                    ("the cluster has %d of the three servers that it needs to go on while one is"
                                    + " replaced. See catamaran plan for other ways.")
                            .formatted(members.size()),
                    spec);
        }
        Files.writeString(out, example.text(members, contextPath), StandardOpenOption.CREATE_NEW);
        return new Replies(spec, json)
                .done(
                        List.of(
                                "Wrote %s with %d nodes. Adapt its commands, then run:"
                                        .formatted(out, members.size()),
                                "  catamaran upgrade " + out + " --dry-run"),
                        List.of(),
                        Map.of(
                                "file", out.toString(),
                                "nodes", members.stream().map(Member::toString).toList()));
    }
}
