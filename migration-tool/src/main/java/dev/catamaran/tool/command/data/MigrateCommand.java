package dev.catamaran.tool.command.data;

import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.JobRunner;
import dev.catamaran.tool.command.common.JournalOptions;
import dev.catamaran.tool.command.common.SourceLogin;
import dev.catamaran.tool.command.common.TargetLogin;
import dev.catamaran.tool.command.common.TerminalProgress;
import dev.catamaran.tool.config.OnConflict;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.NoJournalException;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.Interface;
import dev.catamaran.tool.migrate.Access;
import dev.catamaran.tool.migrate.CombinedMigration;
import dev.catamaran.tool.migrate.JobArguments;
import dev.catamaran.tool.migrate.MigrationSettings;
import dev.catamaran.tool.migrate.Scope;
import dev.catamaran.tool.migrate.Source;
import dev.catamaran.tool.records.ExportFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Carries the records of a home, an export or a live server to a live server. */
@Command(
        name = "migrate",
        description = {
            "Carries everything persistent to a live server: services, clusters with their health"
                    + " checkers, instances, what operators set for them, of all namespaces and"
                    + " groups. With --include also configs, namespaces and users.",
            "",
            "Writes only what differs, reads every record back, and can be run again at any time:"
                + " what is there already is not written again. Nothing is deleted at the target"
                + " unless --mirror is given, and newer writes there are not undone unless"
                + " --overwrite is. The run is a job in the journal; after a crash or a lost"
                + " connection resume it by: catamaran jobs resume ID"
        },
        footer = {
            "",
            "Examples:",
            "  catamaran migrate --from /backup/nacos-1 /backup/nacos-2 \\",
            "      --to http://10.0.0.1:8848 --dry-run",
            "  catamaran migrate --from http://old:8848 --to http://new:8848 \\",
            "      --to-user nacos --rate 100",
            "  catamaran migrate --from http://old:8848 --to http://new:8848 \\",
            "      --include all --from-db jdbc:mysql://db/old --to-db jdbc:mysql://db/new",
            "",
            "Exit codes: 0 the target holds it all, 1 something is different or failed,",
            "2 wrong usage, 3 refused (nothing was written), 4 the target went away",
            "(resume the job)."
        })
public final class MigrateCommand implements Callable<Integer> {

    /** What a shell completes. */
    static final class Apis implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(Interface.values())
                    .map(api -> api.name().toLowerCase(Locale.ROOT))
                    .iterator();
        }
    }

    public static final String VERB = "migrate";
    private static final int MAX_PARALLEL = 64;

    @Spec private CommandSpec spec;

    @Option(
            names = "--from",
            required = true,
            arity = "1..*",
            paramLabel = "HOME|EXPORT|URL",
            description =
                    "Homes of stopped servers of one cluster, one export file, or the address of"
                            + " a live server.")
    private List<String> from = new ArrayList<>();

    @Option(
            names = "--to",
            required = true,
            paramLabel = "URL",
            description = {
                "Address of any server of the target cluster, with its context path if that is not"
                        + " /nacos:",
                "http://host:8848"
            })
    private String to = "";

    @Option(
            names = "--api",
            paramLabel = "API",
            defaultValue = "auto",
            completionCandidates = Apis.class,
            description =
                    "Interface to write by: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}:"
                            + " v3 for 3.x, v1 for all others).")
    private Interface by = Interface.AUTO;

    @Option(
            names = "--dry-run",
            description = "Show what would be written, field by field, and write nothing.")
    private boolean dryRun;

    @Option(
            names = "--mirror",
            description =
                    "Also remove from the target what the source does not have. More than one"
                            + " record in five, or more than 1,000 at once, are held back"
                            + " until --confirm-deletes is given.")
    private boolean mirror;

    @Option(
            names = "--confirm-deletes",
            description = "Let a mass delete of --mirror pass. Look at --dry-run first.")
    private boolean confirm;

    @Option(
            names = "--leave-behind",
            description =
                    "Where the target cannot hold some of the records (illegal names, long"
                        + " metadata, one address in two clusters) or the source cannot be read"
                        + " whole, carry the others and list these. Without it nothing is written.")
    private boolean leaveBehind;

    @Option(
            names = "--overwrite",
            description =
                    "Write the source's records also where the target's may be newer. --mirror does"
                            + " so too. Without it or --keep-target nothing is written then.")
    private boolean overwrite;

    @Option(
            names = "--keep-target",
            description = "Leave what may be newer at the target as it is, and carry the rest.")
    private boolean keepTarget;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "0",
            description = "Most writes begun per second (default: no limit).")
    private int rate;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            defaultValue = "8",
            description = "Most calls at the same time (default ${DEFAULT-VALUE}).")
    private int parallel;

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description =
                    "Also read this namespace of live servers; needed only for namespaces that the"
                            + " server lists nowhere. May be repeated.")
    private List<String> namespaces = new ArrayList<>();

    @Option(
            names = "--enqueue",
            description =
                    "Only write the job into the journal; a worker runs it by: catamaran jobs"
                            + " resume --next")
    private boolean enqueue;

    @Option(names = "--json", description = "Print the report as JSON.")
    private boolean json;

    @Mixin private IncludeOptions.WithTarget include;
    @Mixin private SourceLogin fromLogin;
    @Mixin private TargetLogin toLogin;
    @Mixin private JournalOptions journals;

    @Override
    public Integer call() throws IOException {
        Map<String, String> environment = System.getenv();
        MigrationSettings settings = settings(environment);
        Scope scope = scope(settings, environment);
        CombinedMigration migration =
                new CombinedMigration(settings, scope, TerminalProgress.ofThisProcess());
        CombinedMigration.Report report;
        if (dryRun) {
            report = dryRun(migration, environment);
        } else {
            try (Journal journal = journals.open(environment)) {
                JobRunner runner =
                        new JobRunner(journal, journals.again(), spec.commandLine().getErr());
                SortedMap<String, String> arguments = JobArguments.of(settings);
                arguments.putAll(scope.arguments());
                String id = runner.create(VERB, arguments);
                if (enqueue) {
                    spec.commandLine().getOut().println(id);
                    spec.commandLine().getOut().flush();
                    return ExitCodes.DONE;
                }
                report = runner.run(id, migration);
            }
        }
        return MigrationPrinter.print(report, json, spec.commandLine().getOut());
    }

    private Scope scope(MigrationSettings settings, Map<String, String> environment)
            throws IOException {
        Scope scope = include.scope(settings.from(), new Source.Live(settings.to()), environment);
        if (mirror && scope.include().hasConfiguration()) {
            throw wrong(
                    "--mirror removes naming records only. Run it by itself, and --include with"
                            + " --overwrite");
        }
        if (include.isDefault()
                && settings.from() instanceof Source.Export export
                && ExportFile.holdsNaming(export.file())
                && ExportFile.holdsConfiguration(export.file())) {
            PrintWriter err = spec.commandLine().getErr();
            err.println(
                    "note: " + export + " holds more than naming; --include all carries it too");
            err.flush();
        }
        return scope;
    }

    private CombinedMigration.Report dryRun(
            CombinedMigration migration, Map<String, String> environment) throws IOException {
        try (Journal journal = journals.openExisting(environment)) {
            return migration.dryRun(Optional.of(journal));
        } catch (NoJournalException e) {
            return migration.dryRun(Optional.empty());
        }
    }

    private OnConflict onConflict() {
        if (keepTarget && (overwrite || mirror)) {
            throw wrong("--keep-target goes with neither --overwrite nor --mirror");
        }
        if (keepTarget) {
            return OnConflict.KEEP_TARGET;
        }
        return overwrite ? OnConflict.OVERWRITE : OnConflict.REFUSE;
    }

    private MigrationSettings settings(Map<String, String> environment) throws IOException {
        if (rate < 0) {
            throw wrong("--rate is " + rate + ", allowed is 0 (no limit) or more");
        }
        if (parallel < 1 || parallel > MAX_PARALLEL) {
            throw wrong("--parallel is " + parallel + ", allowed is 1 to " + MAX_PARALLEL);
        }
        if (confirm && !mirror) {
            throw wrong("--confirm-deletes says something only together with --mirror");
        }
        if (dryRun && enqueue) {
            throw wrong("name either --dry-run or --enqueue");
        }
        Source.Parsed parsed = Source.parse(from);
        if (parsed instanceof Source.Parsed.Wrong why) {
            throw wrong("--from: " + why.why());
        }
        ServerAddress target =
                ServerAddress.parse(to)
                        .orElseThrow(
                                () ->
                                        wrong(
                                                "--to is no server address: write"
                                                        + " http://host:8848, without a user"));
        Source source = ((Source.Parsed.Good) parsed).source();
        if (source instanceof Source.Live live && live.address().equals(target)) {
            throw wrong("--from and --to name the same server");
        }
        return new MigrationSettings(
                source,
                target,
                new Access(fromLogin.credentials(environment), Set.copyOf(namespaces), parallel),
                new Access(toLogin.credentials(environment), Set.copyOf(namespaces), parallel),
                by,
                rate,
                mirror,
                confirm ? ReconcileLimits.CONFIRMED : ReconcileLimits.DEFAULT,
                leaveBehind,
                onConflict());
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
