package dev.catamaran.tool.command.home;

import dev.catamaran.tool.command.common.Failures;
import dev.catamaran.tool.command.common.OutFile;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.SchemaException;
import dev.catamaran.tool.schema.SqlDump;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Backs the config database up on a host without mysqldump. */
@Command(
        name = "dump",
        description =
                "Writes Nacos's tables to an SQL script, from one snapshot and while the servers"
                        + " run. Only its owner can read the file.",
        footer = {"", "Example:", "  catamaran schema dump --home /home/nacos --out nacos.sql"})
final class SchemaDumpCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;
    @Mixin private DatabaseOptions options;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "FILE",
            description = "The script to write. An earlier dump there is replaced.")
    private Path out = Path.of("");

    @Option(names = "--force", description = "Also replace a file that is no dump.")
    private boolean force;

    @Option(names = "--json", description = "Print one JSON object on standard output.")
    private boolean json;

    @Override
    public Integer call() {
        Replies replies = new Replies(spec, json);
        DatabaseOptions.Target target = options.target();
        try {
            Optional<Finding> refusal = OutFile.refusal(out, force, SqlDump::isDump);
            if (refusal.isPresent()) {
                return replies.refused(List.of(refusal.get()));
            }
            NacosDatabase database = target.database();
            SqlDump dump = SqlDump.write(database, out);
            long rows = dump.rows().values().stream().mapToLong(Long::longValue).sum();
            return replies.done(
                    List.of(
                            "Wrote %d rows of %d tables of %s to %s."
                                    .formatted(rows, dump.rows().size(), database.place(), out)),
                    dump.warnings(),
                    Map.of("file", out.toString(), "rows", dump.rows()));
        } catch (SchemaException e) {
            return replies.refused(e.findings());
        } catch (IOException e) {
            return replies.failed(Failures.text(e), List.of());
        }
    }
}
