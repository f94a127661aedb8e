package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.ClusterLogin;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.Failures;
import dev.catamaran.tool.command.common.MemberUrl;
import dev.catamaran.tool.command.common.OutFile;
import dev.catamaran.tool.explain.AuditLines;
import dev.catamaran.tool.explain.AuditReader;
import dev.catamaran.tool.explain.AuditStory;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.model.Finding;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Fetches what is on record of a cluster, and proves that none of it was changed. */
@Command(
        name = "audit",
        description = {
            "Prints who ordered what and what became of it, and proves that it is whole.",
            "",
            "Each entry is bound to the one before by its hash. Members keep the newest 2,000:"
                + " fetch them into a file now and then. Name that file before a member, and it is"
                + " checked that the member goes on where the file ends. Name several members, and"
                + " it is checked that they have the same on record."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran audit http://10.0.0.1:8848 --out audit.jsonl",
            "  catamaran audit audit.jsonl http://10.0.0.2:8848 --out audit.jsonl",
            "",
            "Exit codes: 0 whole; 1 something was changed, is missing, or differs; 2 wrong",
            "usage; 3 nothing could be read, or the file cannot be written."
        })
public final class AuditCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE|URL",
            description = {"Files kept before, or members: http://ip:port"})
    private List<String> sources = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Keep all entries in this file, if they are whole.")
    private @Nullable Path out;

    @Mixin private ClusterLogin login = new ClusterLogin();

    @Option(names = "--json", description = "Print the entries as they are, one JSON each.")
    private boolean json;

    @Option(names = "--force", description = "Replace the file of --out whatever it is.")
    private boolean force;

    @Override
    public Integer call() throws IOException {
        PrintWriter err = spec.commandLine().getErr();
        Path kept = out;
        Optional<Finding> refusal =
                kept == null
                        ? Optional.empty()
                        : OutFile.refusal(kept, force, AuditCommand::isAudit);
        if (refusal.isPresent()) {
            err.println(refusal.get().text());
            err.flush();
            return ExitCodes.REFUSED;
        }
        Optional<AuditLines> read = readAll(err);
        if (read.isEmpty()) {
            return ExitCodes.REFUSED;
        }
        AuditLines all = read.get();
        PrintWriter print = spec.commandLine().getOut();
        (json ? all.lines().values() : AuditStory.of(all)).forEach(print::println);
        print.flush();
        if (all.problem().isPresent()) {
            err.println("NOT WHOLE: " + all.source() + ": " + all.problem().get() + ".");
            err.println(
                    "Compare the members with each other and with files kept before; what is"
                            + " printed above is whole up to there."
                            + (kept == null ? "" : " Nothing was written."));
            err.flush();
            return ExitCodes.FAILED;
        }
        if (kept != null) {
            String text = String.join("\n", all.lines().values()) + "\n";
            DurableFiles.replace(kept, text.getBytes(StandardCharsets.UTF_8));
        }
        err.println(
                all.lines().isEmpty()
                        ? "Nothing is on record."
                        : "Whole: entries %d to %d, the last has hash %s"
                                .formatted(
                                        all.lines().firstKey(), all.lines().lastKey(), all.head()));
        err.flush();
        return ExitCodes.DONE;
    }

    /** All sources as one chain; empty if one cannot be read, which is told. */
    private Optional<AuditLines> readAll(PrintWriter err) {
        AuditLines all = AuditLines.of("", List.of());
        for (String source : sources) {
            try {
                AuditLines one =
                        source.startsWith("http://") || source.startsWith("https://")
                                ? live(source)
                                : AuditReader.file(Path.of(source));
                all = all.with(one);
            } catch (IOException e) {
                err.println(source + " could not be read: " + Failures.text(e));
                err.flush();
                return Optional.empty();
            }
        }
        return Optional.of(all);
    }

    private AuditLines live(String source) throws IOException {
        URI member = MemberUrl.of(source, spec);
        return AuditReader.live(member, login.access(List.of(source), List.of(member), spec));
    }

    private static boolean isAudit(Path file) throws IOException {
        return Files.size(file) == 0 || !AuditReader.file(file).lines().isEmpty();
    }
}
