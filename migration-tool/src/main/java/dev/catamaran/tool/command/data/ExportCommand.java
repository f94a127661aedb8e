package dev.catamaran.tool.command.data;

import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.Failures;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.command.common.SourceLogin;
import dev.catamaran.tool.command.common.TerminalProgress;
import dev.catamaran.tool.config.ConfigExport;
import dev.catamaran.tool.config.ConfigServer;
import dev.catamaran.tool.config.ConfigSource;
import dev.catamaran.tool.config.Include;
import dev.catamaran.tool.config.Snapshot;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.migrate.Access;
import dev.catamaran.tool.migrate.Loaded;
import dev.catamaran.tool.migrate.Scope;
import dev.catamaran.tool.migrate.Source;
import dev.catamaran.tool.migrate.SourceReader;
import dev.catamaran.tool.model.config.Part;
import dev.catamaran.tool.records.ExportFile;
import dev.catamaran.tool.records.ExportHeader;
import dev.catamaran.tool.records.RecordSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Writes the records of a home or of a live server into a file. */
@Command(
        name = "export",
        description = {
            "Writes everything persistent of a stopped server's home, or of a live server, into a"
                    + " file of JSON lines, which migrate and verify read. The source is only read."
                    + " With --include also the configs, namespaces and users of a live server.",
            "",
            "Live 1.x servers are read by their raft where it runs, which gives whole records, and"
                + " by their catalog otherwise; 2.x and 3.x servers as their console reads them."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran export --from-live http://10.0.0.1:8848 --out nacos.jsonl",
            "  catamaran export --from /backup/nacos-1 /backup/nacos-2 --out nacos.jsonl",
            "  catamaran export --from-live http://10.0.0.1:8848 --include all \\",
            "      --from-db jdbc:mysql://db/nacos --out all.jsonl",
            "",
            "The file may hold passwords and other secrets, and is readable for you only.",
            "Exit codes: 0 written, 1 failed or incomplete, 2 wrong usage, 3 refused",
            "(nothing was written)."
        })
public final class ExportCommand implements Callable<Integer> {

    private static final int PARALLEL = 8;

    @Spec private CommandSpec spec;

    @Option(
            names = "--from",
            arity = "1..*",
            paramLabel = "HOME",
            description = "Homes of stopped servers of one cluster.")
    private List<String> homes = new ArrayList<>();

    @Option(names = "--from-live", paramLabel = "URL", description = "Address of a live server.")
    private @Nullable String live;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "File to write. Without it the lines go to standard output.")
    private @Nullable Path out;

    @Option(names = "--force", description = "Replace the file if it exists.")
    private boolean force;

    @Option(
            names = "--allow-incomplete",
            description =
                    "Write what a live server shows even if it cannot prove that to be all. The"
                            + " file is marked as incomplete, and the exit code is 1.")
    private boolean allowIncomplete;

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description = "Also read this namespace of a live server. May be repeated.")
    private List<String> namespaces = new ArrayList<>();

    @Option(names = "--json", description = "Print what was written as JSON.")
    private boolean json;

    @Mixin private IncludeOptions include;
    @Mixin private SourceLogin login;

    @Override
    public Integer call() throws IOException {
        Source source = source();
        Scope scope = include.scope(source, System.getenv());
        Path file = out;
        if (file != null) {
            requirePlace(file);
            if (Files.exists(file) && !force) {
                return refused(file + " exists already. Name another file, or give --force.");
            }
        } else if (json) {
            throw wrong("--json tells of a file: name one with --out");
        }
        Access access =
                new Access(login.credentials(System.getenv()), Set.copyOf(namespaces), PARALLEL);
        try {
            if (!scope.include().hasConfiguration()) {
                return write(source, naming(source, access), Optional.empty());
            }
            return exportWithConfiguration(source, access, scope);
        } catch (RefusedException e) {
            return refused(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            printJsonProblem("failed", Failures.text(e));
            throw e;
        }
    }

    /** The configuration section of the file. */
    private record Section(boolean withNaming, ConfigExport.Header header, Snapshot items) {
        ExportFile.Configuration lines() {
            return new ExportFile.Configuration(
                    withNaming, out -> ConfigExport.write(header, items, out));
        }
    }

    private int exportWithConfiguration(Source source, Access access, Scope scope)
            throws IOException {
        try (ConfigSource from = Scope.open(source, access, scope.from());
                Snapshot items = Snapshot.create()) {
            Include.Available available = scope.include().availableAt(List.of(from));
            boolean withNaming = scope.include().has(Part.NAMING);
            String version =
                    from instanceof ConfigServer server ? server.client().kind().version() : "";
            Loaded.Records records =
                    withNaming
                            ? naming(source, access)
                            : new Loaded.Records(RecordSet.EMPTY, version, false);
            Set<Part> parts = available.parts();
            from.read(parts, items, TerminalProgress.ofThisProcess());
            List<String> notes =
                    Stream.concat(available.notes().stream(), from.blindSpots(parts).stream())
                            .toList();
            ConfigExport.Header header = ConfigExport.Header.of(items, parts, notes);
            return write(source, records, Optional.of(new Section(withNaming, header, items)));
        }
    }

    private Loaded.Records naming(Source source, Access access) throws IOException {
        Loaded loaded =
                allowIncomplete
                        ? SourceReader.readUnproven(
                                source, access, TerminalProgress.ofThisProcess())
                        : SourceReader.read(source, access, TerminalProgress.ofThisProcess());
        if (loaded instanceof Loaded.Refused refused) {
            throw new RefusedException(refused.text());
        }
        return (Loaded.Records) loaded;
    }

    private int write(Source source, Loaded.Records records, Optional<Section> section)
            throws IOException {
        List<String> missing = new ArrayList<>(records.doubts());
        missing.addAll(records.missing());
        List<String> warnings = records.unfitFor2x();
        ExportHeader header =
                ExportHeader.of(records.records(), source.toString(), records.version())
                        .lacking(missing);
        if (section.isPresent()) {
            missing.addAll(ConfigExport.unsupported(section.get().items()));
        }
        PrintWriter lines = spec.commandLine().getOut();
        Path file = out;
        if (file == null) {
            ExportFile.write(records.records(), header, section.map(Section::lines), lines);
        } else {
            ExportFile.write(records.records(), header, section.map(Section::lines), file);
            if (json) {
                ObjectNode node = json(header, file, missing, warnings);
                section.ifPresent(
                        it ->
                                node.set(
                                        "configuration",
                                        JsonMapper.shared().valueToTree(it.header())));
                lines.println(node);
            } else {
                if (section.map(Section::withNaming).orElse(true)) {
                    lines.println(text(header, file));
                }
                section.ifPresent(
                        it ->
                                lines.printf(
                                        "%s: %s, digest %s%n",
                                        file,
                                        ConfigText.counts(it.header().counts()),
                                        it.header().digest()));
            }
        }
        lines.flush();
        PrintWriter err = spec.commandLine().getErr();
        section.ifPresent(it -> err.print(ConfigText.notes(it.header().notes())));
        warnings.forEach(record -> err.println("exported, but 2.x cannot hold it: " + record));
        missing.forEach(record -> err.println("incomplete: " + record));
        err.flush();
        return lines.checkError() || !missing.isEmpty() ? ExitCodes.FAILED : ExitCodes.DONE;
    }

    private void requirePlace(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        if (parent == null || !Files.isDirectory(parent) || Files.isDirectory(file)) {
            throw wrong(
                    "--out " + file + " cannot be written: name a file in a folder that exists");
        }
    }

    private Source source() throws IOException {
        if (homes.isEmpty() == (live == null)) {
            throw wrong("name either --from HOME… or --from-live URL");
        }
        Source.Parsed parsed = Source.parse(live == null ? homes : List.of(withScheme(live)));
        if (parsed instanceof Source.Parsed.Wrong why) {
            throw wrong(why.why());
        }
        Source source = ((Source.Parsed.Good) parsed).source();
        if ((live != null) != (source instanceof Source.Live)) {
            throw wrong("live servers are named by --from-live URL, homes by --from HOME");
        }
        return source;
    }

    private static String withScheme(String address) {
        return address.matches("[^/]+:\\d+(/.*)?") ? "http://" + address : address;
    }

    private int refused(String why) {
        printJsonProblem("refused", why);
        return Refusals.print(why, spec);
    }

    private void printJsonProblem(String field, String why) {
        if (json) {
            PrintWriter lines = spec.commandLine().getOut();
            lines.println(
                    JsonMapper.shared().createObjectNode().put("complete", false).put(field, why));
            lines.flush();
        }
    }

    /** What a file holds, in a line. */
    public static String text(ExportHeader header, Path file) {
        return "%s: services %d, clusters %d, instances %d, overrides %d, digest %s"
                .formatted(
                        file,
                        header.services(),
                        header.clusters(),
                        header.instances(),
                        header.overrides(),
                        header.digest());
    }

    private static ObjectNode json(
            ExportHeader header, Path file, List<String> missing, List<String> warnings) {
        ObjectNode node = JsonMapper.builder().build().createObjectNode();
        node.put("file", file.toString());
        node.put("source", header.source());
        node.put("version", header.version());
        node.put("services", header.services());
        node.put("clusters", header.clusters());
        node.put("instances", header.instances());
        node.put("overrides", header.overrides());
        node.put("digest", header.digest());
        node.put("complete", missing.isEmpty());
        missing.forEach(node.putArray("missing")::add);
        warnings.forEach(node.putArray("warnings")::add);
        return node;
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
