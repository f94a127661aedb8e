package dev.catamaran.tool.command.home;

import dev.catamaran.tool.command.common.JournalOptions;
import dev.catamaran.tool.command.common.Replies;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Copies the embedded database of stopped homes into MySQL or MariaDB, as a job. */
@Command(
        name = "import-derby",
        description = {
            "Copies the embedded Derby database of a stopped server into an empty MySQL or MariaDB"
                    + " database: configs, history, namespaces, users and permissions.",
            "",
            "It creates the tables, in a form that Nacos 1.1 to 3.0 can use. The home is read from"
                    + " a temporary copy and is not changed."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran schema import-derby /home/nacos --url jdbc:mysql://db/nacos",
            "  catamaran schema import-derby /mnt/n1 /mnt/n2 --url jdbc:mysql://db/nacos"
        })
final class ImportDerbyCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Parameters(
            arity = "1..*",
            paramLabel = "HOME",
            description = "Home of a stopped server; for a cluster, all, or at least a majority.")
    private List<Path> homes = new ArrayList<>();

    @Option(
            names = "--url",
            required = true,
            paramLabel = "JDBC_URL",
            description = DatabaseOptions.URL_HELP)
    private String url = "";

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "Time zone in which the server ran; default: this machine's.")
    private ZoneId zone = ZoneId.systemDefault();

    @Option(
            names = "--allow-stale",
            description = "Import the first home of a cluster even if it may lack the last writes.")
    private boolean allowStale;

    @Option(
            names = "--dry-run",
            description = "Check everything and count the rows; write nothing.")
    private boolean dryRun;

    @Option(names = "--json", description = "Print one JSON object on standard output.")
    private boolean json;

    @Mixin private JournalOptions journals;

    @Override
    public Integer call() {
        DerbyImportJob order =
                new DerbyImportJob(
                        homes, DatabaseOptions.withoutSecret(url, spec), zone, allowStale, dryRun);
        Replies replies = new Replies(spec, json);
        return HomeRun.of(spec, replies, order, HomeJob.of(journals, order, replies));
    }
}
