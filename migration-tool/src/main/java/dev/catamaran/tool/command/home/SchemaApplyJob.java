package dev.catamaran.tool.command.home;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.rebuild.disk.Watch;
import dev.catamaran.tool.schema.Change;
import dev.catamaran.tool.schema.DefaultNamespaceSync;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.SchemaAddition;
import dev.catamaran.tool.schema.SchemaException;
import dev.catamaran.tool.schema.SchemaMigration;
import dev.catamaran.tool.schema.SchemaPlan;
import dev.catamaran.tool.schema.SchemaReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The job of {@code schema apply}. */
record SchemaApplyJob(
        DatabaseOptions.Target target,
        MemberVersion to,
        boolean create,
        long lockWaitSeconds,
        boolean syncCopies,
        List<SchemaAddition> additions)
        implements HomeOrder {

    static final String VERB = "schema apply";

    /** The job with these arguments; empty if they are not those that {@link #arguments} writes. */
    static Optional<HomeOrder> of(HomeOrders.Arguments from) {
        return from.text("to")
                .flatMap(MemberVersion::parse)
                .map(
                        version ->
                                new SchemaApplyJob(
                                        new DatabaseOptions.Target(
                                                from.text("url"), from.path("home")),
                                        version,
                                        from.text("create").orElse("").equals("true"),
                                        Long.parseLong(from.text("lock-wait").orElseThrow()),
                                        from.text("sync-copies").isPresent(),
                                        from.text("add")
                                                .orElse("")
                                                .lines()
                                                .flatMap(
                                                        line -> SchemaAddition.parse(line).stream())
                                                .toList()));
    }

    @Override
    public String verb() {
        return VERB;
    }

    @Override
    public SortedMap<String, String> arguments() {
        HomeOrders.Arguments arguments =
                new HomeOrders.Arguments()
                        .with("home", target.home())
                        .with("to", to.toString())
                        .with("create", Boolean.toString(create))
                        .with("lock-wait", Long.toString(lockWaitSeconds));
        if (!additions.isEmpty()) {
            arguments =
                    arguments.with(
                            "add",
                            String.join(
                                    "\n", additions.stream().map(SchemaAddition::ddl).toList()));
        }
        HomeOrders.Arguments all = syncCopies ? arguments.with("sync-copies", "true") : arguments;
        return target.url().map(url -> all.with("url", url)).orElse(all).map();
    }

    @Override
    public List<Path> touched() {
        return List.of();
    }

    @Override
    public List<String> afterFailure() {
        return List.of(
                "The steps that were done stand and harm no server. The same command does the"
                        + " rest.");
    }

    @Override
    public int run(Replies replies, Watch watch) throws IOException {
        boolean begun = false;
        try {
            NacosDatabase database = target.database();
            List<Change> changes;
            try (SchemaMigration migration =
                    SchemaMigration.open(database, Duration.ofSeconds(lockWaitSeconds))) {
                SchemaPlan plan = migration.prepare(to, create);
                changes = new ArrayList<>(plan.changes());
                if (!changes.isEmpty()) {
                    watch.begins(changes.stream().map(Change::name).toList(), "");
                    begun = true;
                    migration.run(plan, progress(plan, watch));
                }
                for (SchemaAddition addition : additions) {
                    begun = true;
                    migration.add(addition).ifPresent(changes::add);
                }
                migration.fixTagMigration().ifPresent(changes::add);
            }
            int synced = syncCopies ? DefaultNamespaceSync.sync(database) : 0;
            return replies.done(
                    List.of(
                            "%s fits Nacos %s. Changes made: %d."
                                            .formatted(database.place(), to, changes.size())
                                    + (synced == 0
                                            ? ""
                                            : " Copies of Nacos 3 marked or deleted: "
                                                    + synced
                                                    + ".")),
                    SchemaReport.of(database).warnings(),
                    Map.of("changes", changes));
        } catch (SchemaException e) {
            if (begun) {
                throw e;
            }
            return replies.refused(e.findings());
        }
    }

    /** Shows each change and notes its end in the journal. */
    static SchemaMigration.Listener progress(SchemaPlan plan, Watch watch) {
        List<Change> changes = plan.changes();
        return new SchemaMigration.Listener() {
            @Override
            public void starting(Change change) {
                watch.says(
                        "[%d/%d] %s%s"
                                .formatted(
                                        changes.indexOf(change) + 1,
                                        changes.size(),
                                        change.name(),
                                        lockNote(change)));
            }

            /** A table's statement runs at its first change. */
            private String lockNote(Change change) {
                return plan.statements().stream()
                        .filter(statement -> statement.table().equals(change.table()))
                        .filter(statement -> statement.lock() != Change.Lock.NONE)
                        .filter(statement -> statement.name().startsWith(change.name()))
                        .map(statement -> ". " + SchemaPlanCommand.locking(statement))
                        .findFirst()
                        .orElse("");
            }

            @Override
            public void repeating(Change statement) {
                watch.says(
                        "A concurrent write ended that change, so it runs again. "
                                + SchemaPlanCommand.locking(statement));
            }

            @Override
            public void finished(Change change) {
                watch.ended(change.name());
            }
        };
    }
}
