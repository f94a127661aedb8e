package dev.catamaran.tool.command.home;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.schema.Change;
import dev.catamaran.tool.schema.Gap;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.SchemaException;
import dev.catamaran.tool.schema.SchemaMigration;
import dev.catamaran.tool.schema.SchemaPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints the DDL that {@code schema apply} would run. */
@Command(
        name = "plan",
        description =
                "Prints the DDL that brings a database to a Nacos version, as a script for a DBA,"
                        + " and names the steps that lock a table. Changes nothing.",
        footer = {
            "",
            "Example:",
            "  catamaran schema plan --home /home/nacos --to 2.5.5 > upgrade.sql"
        })
final class SchemaPlanCommand implements Callable<Integer> {

    static final String TO_HELP = "The Nacos version to prepare for, up to 3.0.";
    static final String CREATE_HELP =
            "Accept an empty database, and also create the tables that only older servers use.";

    @Spec private CommandSpec spec;
    @Mixin private DatabaseOptions options;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "VERSION",
            converter = DatabaseOptions.KnownVersion.class,
            description = TO_HELP)
    private MemberVersion to;

    @Option(names = "--create", description = CREATE_HELP)
    private boolean create;

    @Option(names = "--json", description = "Print one JSON object on standard output.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        Replies replies = new Replies(spec, json);
        try {
            NacosDatabase database = options.target().database();
            database.requireMySql();
            SchemaPlan plan = SchemaPlan.of(database.schema(), to, create);
            if (!plan.obstacles().isEmpty()) {
                return replies.refused(plan.refusals(database.place()));
            }
            return replies.done(
                    script(plan, database.place()),
                    List.of(),
                    Map.of("changes", plan.changes(), "statements", plan.statements()));
        } catch (SchemaException e) {
            return replies.refused(e.findings());
        }
    }

    private static List<String> script(SchemaPlan plan, String place) {
        List<Change> changes = plan.statements();
        if (changes.isEmpty()) {
            return List.of("-- %s needs no change for Nacos %s.".formatted(place, plan.version()));
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                "-- %s for Nacos %s. Steps: %d, of which block writes: %d."
                        .formatted(
                                place,
                                plan.version(),
                                changes.size(),
                                changes.stream()
                                        .filter(it -> it.lock() == Change.Lock.BLOCKS_WRITES)
                                        .count()));
        // comments of columns are repeated, and may be in any language
        lines.add("SET NAMES utf8mb4;");
        lines.add(
                "SET SESSION lock_wait_timeout = %d;"
                        .formatted(SchemaMigration.DEFAULT_LOCK_WAIT.toSeconds()));
        for (Change statement : changes) {
            lines.add("");
            for (Gap gap : plan.gaps()) {
                if (gap.change().orElseThrow().table().equals(statement.table())) {
                    lines.add("-- " + gap.problem() + ".");
                }
            }
            lines.add("-- " + locking(statement));
            lines.add(statement.ddl());
        }
        return lines;
    }

    static String locking(Change change) {
        return switch (change.lock()) {
            case NONE -> "Locks no table.";
            case BRIEF ->
                    "Locks %s for a moment; writes go on if its rows (about %d) are rebuilt."
                            .formatted(change.table(), change.rows());
            case BLOCKS_WRITES ->
                    "BLOCKS WRITES to %s while its rows (about %d) are copied."
                            .formatted(change.table(), change.rows());
        };
    }
}
