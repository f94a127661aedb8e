package dev.catamaran.tool.command.home;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.jdbc.SessionTimeZone;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.schema.ContentDigests;
import dev.catamaran.tool.schema.Gap;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.SchemaException;
import dev.catamaran.tool.schema.SchemaPlan;
import dev.catamaran.tool.schema.SchemaPreflight;
import dev.catamaran.tool.schema.SchemaReport;
import dev.catamaran.tool.schema.SqlDump;
import dev.catamaran.tool.schema.VersionSupport;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Says which Nacos versions can use a database. */
@Command(
        name = "check",
        description =
                "Says which Nacos versions can start on a database, which can write to it, and why"
                        + " the others cannot. Changes nothing.",
        footer = {
            "",
            "Examples:",
            "  catamaran schema check --home /home/nacos",
            "  catamaran schema check --url jdbc:mysql://db:3306/nacos --to 2.5.5"
        })
final class SchemaCheckCommand implements Callable<Integer> {

    private static final String ROW = "%-14s %-7s %s";

    /** A finding that stops {@code schema apply}, with the fields that the upgrade driver reads. */
    record Blocker(@JsonUnwrapped Finding finding, String check, String evidence, String remedy) {}

    @Spec private CommandSpec spec;
    @Mixin private DatabaseOptions options;

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            converter = DatabaseOptions.KnownVersion.class,
            description = "Exit with 1 unless this version and older ones can share the database.")
    private @Nullable MemberVersion to;

    @Option(names = "--json", description = "Print one JSON object on standard output.")
    private boolean json;

    @Option(
            names = "--digests",
            description =
                    "With --json: add a hash of each config, namespace and account, for upgrade"
                            + " check.")
    private boolean digests;

    @Override
    public Integer call() throws IOException {
        Replies replies = new Replies(spec, json);
        DatabaseOptions.Target target = options.target();
        NacosDatabase database;
        Map<String, Object> fields = new LinkedHashMap<>();
        SchemaReport report;
        try {
            database = target.database();
            report = SchemaReport.of(database);
            if (digests && !database.isPostgres()) {
                fields.put("digests", ContentDigests.of(database));
                fields.put("dumpMb", SqlDump.estimateMb(database, report.schema()));
            }
        } catch (SchemaException e) {
            return replies.refused(
                    e.findings(), Map.of("findings", jsonFindings(e.findings(), List.of())));
        }
        List<String> lines = new ArrayList<>();
        lines.add(database.place() + " (" + report.product() + ")");
        lines.add(ROW.formatted("NACOS", "STARTS", "WRITES"));
        report.versions().forEach(support -> describe(support, lines));

        fields.put("database", database.place());
        fields.put("versions", report.versions());
        database.alignedZone().ifPresent(zone -> lines.add(alignment(zone)));
        if (to == null) {
            return replies.done(lines, report.warnings(), fields);
        }
        SchemaPlan plan = SchemaPlan.of(report.schema(), to);
        fields.put("fits", plan.fits());
        fields.put("problems", plan.defects().stream().map(Gap::problem).toList());
        List<Finding> blockers =
                database.isPostgres() && plan.fits()
                        ? List.of()
                        : SchemaPreflight.blockers(database, plan);
        fields.put("findings", jsonFindings(blockers, report.warnings()));
        // the text names the defects that need a repair further down
        blockers.stream()
                .filter(blocker -> !database.isPostgres() && !blocker.code().equals("needs-repair"))
                .forEach(
                        blocker ->
                                lines.add(
                                        "schema apply would refuse: %s. %s"
                                                .formatted(blocker.what(), blocker.todo())));
        if (plan.fits()) {
            lines.add("The schema fits Nacos " + to + ".");
            return replies.done(lines, report.warnings(), fields);
        }
        lines.add("Nacos " + to + " and older servers cannot share this database yet:");
        if (database.isPostgres()) {
            plan.defects().forEach(gap -> lines.add("    " + gap.problem()));
            lines.add("Repair that as your datasource plugin defines the tables.");
        } else {
            plan.defects().forEach(gap -> lines.add("    " + gap.text()));
            lines.add("Next: catamaran schema plan " + target.option() + " --to " + to);
        }
        return replies.bad(lines, report.warnings(), fields);
    }

    private static List<Object> jsonFindings(List<Finding> blockers, List<Finding> warnings) {
        List<Object> findings = new ArrayList<>(warnings);
        blockers.forEach(
                it ->
                        findings.add(
                                new Blocker(
                                        it, it.code(), it.where() + ": " + it.what(), it.todo())));
        return findings;
    }

    private static String alignment(ZoneId zone) {
        return ("Nacos 1.x stamps configs in the URL's time zone %s. The companion and for-nacos2"
                    + " set the sessions of Nacos 2.x to time_zone='%s', so that both agree; do the"
                    + " same for a server that you set up by hand.")
                .formatted(zone, SessionTimeZone.sql(zone.getRules().getOffset(Instant.now())));
    }

    private static void describe(VersionSupport support, List<String> lines) {
        lines.add(
                ROW.formatted(
                        support.versions(),
                        support.starts() ? "yes" : "no",
                        support.writes() ? "yes" : "no"));
        support.reasons().forEach(reason -> lines.add("    " + reason));
        if (support.writes()) {
            support.limits().forEach(limit -> lines.add("    but " + limit));
        }
    }
}
