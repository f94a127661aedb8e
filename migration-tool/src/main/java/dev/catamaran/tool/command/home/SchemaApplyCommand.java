package dev.catamaran.tool.command.home;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.command.common.JournalOptions;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.schema.SchemaAddition;
import dev.catamaran.tool.schema.SchemaMigration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Brings a database to a Nacos version, as a job. */
@Command(
        name = "apply",
        description = {
            "Brings a MySQL or MariaDB database to a Nacos version while its servers run.",
            "",
            "It only adds or widens, so older servers keep writing. It can be run again at any"
                    + " time, and then does what is left."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran schema apply --home /home/nacos --to 2.5.5",
            "  catamaran schema apply --url jdbc:mysql://db:3306/nacos --to 2.5.5"
        })
final class SchemaApplyCommand implements Callable<Integer> {

    private static final long MAX_LOCK_WAIT = 3600;

    @Spec private CommandSpec spec;
    @Mixin private DatabaseOptions options;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "VERSION",
            converter = DatabaseOptions.KnownVersion.class,
            description = SchemaPlanCommand.TO_HELP)
    private MemberVersion to;

    @Option(names = "--create", description = SchemaPlanCommand.CREATE_HELP)
    private boolean create;

    @Option(
            names = "--lock-wait",
            paramLabel = "SECONDS",
            description =
                    "How long each of three attempts waits for a table's lock; the servers' queries"
                            + " wait behind it. Default: ${DEFAULT-VALUE}.")
    private long lockWait = SchemaMigration.DEFAULT_LOCK_WAIT.toSeconds();

    @Option(
            names = "--sync-copies",
            description =
                    "After a rollback from Nacos 3: let its copies of the default namespace follow"
                            + " what 2.x has changed or deleted since.")
    private boolean syncCopies;

    @Option(
            names = "--add",
            paramLabel = "SQL",
            description =
                    "A CREATE TABLE, or an ALTER TABLE with one ADD COLUMN, that a later release"
                            + " needs. It is run unless that exists; may be repeated.")
    private List<String> additions = new ArrayList<>();

    @Option(names = "--json", description = "Print one JSON object on standard output.")
    private boolean json;

    @Mixin private JournalOptions journals;

    @Override
    public Integer call() {
        if (lockWait < 1 || lockWait > MAX_LOCK_WAIT) {
            throw new ParameterException(
                    spec.commandLine(), "--lock-wait takes 1 to " + MAX_LOCK_WAIT + " seconds");
        }
        SchemaApplyJob order =
                new SchemaApplyJob(
                        options.target(),
                        to,
                        create,
                        lockWait,
                        syncCopies,
                        additions.stream().map(this::addition).toList());
        Replies replies = new Replies(spec, json);
        return HomeRun.of(spec, replies, order, HomeJob.of(journals, order, replies));
    }

    private SchemaAddition addition(String sql) {
        return SchemaAddition.parse(sql)
                .orElseThrow(
                        () ->
                                new ParameterException(
                                        spec.commandLine(),
                                        "--add takes one CREATE TABLE, or one ALTER TABLE with one"
                                                + " ADD COLUMN"));
    }
}
