package dev.catamaran.tool.command.home;

import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.command.common.TerminalProgress;
import dev.catamaran.tool.derby.DerbyImport;
import dev.catamaran.tool.derby.DerbySource;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.rebuild.disk.Watch;
import dev.catamaran.tool.schema.Change;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.SchemaException;
import dev.catamaran.tool.schema.SchemaMigration;
import dev.catamaran.tool.schema.SchemaReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The job of {@code schema import-derby}.
 *
 * @param dryRun whether it stops before the first change, and so never enters the journal
 */
record DerbyImportJob(List<Path> homes, String url, ZoneId zone, boolean allowStale, boolean dryRun)
        implements HomeOrder {

    static final String VERB = "schema import-derby";

    private static final String COPY = "copy the rows";

    /** The job with these arguments; empty if they are not those that {@link #arguments} writes. */
    static Optional<HomeOrder> of(HomeOrders.Arguments from) {
        return from.text("url")
                .map(
                        url ->
                                new DerbyImportJob(
                                        from.paths("homes"),
                                        url,
                                        ZoneId.of(from.text("time-zone").orElseThrow()),
                                        from.text("allow-stale").orElse("").equals("true"),
                                        false));
    }

    @Override
    public String verb() {
        return VERB;
    }

    @Override
    public SortedMap<String, String> arguments() {
        return new HomeOrders.Arguments()
                .with("homes", homes)
                .with("url", url)
                .with("time-zone", zone.getId())
                .with("allow-stale", Boolean.toString(allowStale))
                .map();
    }

    @Override
    public List<Path> touched() {
        return List.of();
    }

    @Override
    public List<String> afterFailure() {
        return List.of(
                "The homes are unchanged, and the database holds all rows or none. The same command"
                        + " does the rest.");
    }

    @Override
    public int run(Replies replies, Watch watch) throws IOException {
        boolean begun = false;
        try {
            NacosDatabase database = NacosDatabase.of(url, System.getenv());
            watch.says("copying and checking the Derby database");
            try (DerbySource source = DerbySource.open(homes);
                    SchemaMigration migration =
                            SchemaMigration.open(database, SchemaMigration.DEFAULT_LOCK_WAIT)) {
                DerbyImport job =
                        DerbyImport.prepare(source, database, migration, zone, allowStale);
                if (job.isAlreadyImported()) {
                    return done(replies, job, database, "is already in");
                }
                if (dryRun) {
                    return done(replies, job, database, "would be copied to");
                }
                List<String> steps = new ArrayList<>();
                job.plan().changes().stream().map(Change::name).forEach(steps::add);
                steps.add(COPY);
                watch.begins(steps, "");
                begun = true;
                migration.run(job.plan(), SchemaApplyJob.progress(job.plan(), watch));
                copy(job, watch);
                return done(replies, job, database, "was copied, and read back equal from");
            }
        } catch (SchemaException e) {
            if (begun) {
                throw e;
            }
            return replies.refused(e.findings());
        }
    }

    private static void copy(DerbyImport job, Watch watch) throws IOException {
        watch.says(COPY);
        Progress progress = TerminalProgress.ofThisProcess();
        progress.begins("rows", job.rows().values().stream().mapToLong(Long::longValue).sum());
        try {
            job.copy(progress::advanced);
        } finally {
            progress.ended();
        }
        watch.ended(COPY);
        watch.reached(job.digest());
    }

    private int done(Replies replies, DerbyImport job, NacosDatabase database, String outcome)
            throws SchemaException {
        List<String> lines = new ArrayList<>();
        lines.add("The database of %s %s %s:".formatted(homes.get(0), outcome, database.place()));
        job.rows().forEach((table, rows) -> lines.add("%10d %s".formatted(rows, table)));
        List<Finding> warnings = new ArrayList<>(job.warnings());
        if (!job.isAlreadyImported()) {
            leftOver(homes.get(0)).ifPresent(warnings::add);
        }
        if (!dryRun) {
            warnings.addAll(SchemaReport.of(database).warnings());
            lines.add(
                    "On every server, remove -p embedded or EMBEDDED_STORAGE, and set"
                        + " spring.datasource.platform=mysql, db.num=1, db.url.0, db.user.0 and"
                        + " db.password.0. Start the same release with them before you upgrade; see"
                        + " docs/tool/derby.md.");
        }
        return replies.done(lines, warnings, Map.of("rows", job.rows(), "digest", job.digest()));
    }

    /** A home that has moved to a database server keeps its old Derby folder. */
    private static Optional<Finding> leftOver(Path home) {
        if (!DatabaseSettings.namesDatabaseServer(home, System.getenv())) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.warns(
                        "home-names-a-database",
                        "the home's settings name a database server, not Derby",
                        home.toString(),
                        "If the server has run with them, its current configs are there, and those"
                                + " in Derby are older."));
    }
}
