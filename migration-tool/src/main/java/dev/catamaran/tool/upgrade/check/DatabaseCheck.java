package dev.catamaran.tool.upgrade.check;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.DatabaseColumns;
import dev.catamaran.tool.schema.SchemaAddition;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks a database that the driver neither dumps nor changes, because only a plugin knows its SQL.
 *
 * @param database its platform, such as {@code postgresql}
 * @param rollsFrom2x whether servers of 2.x will run beside those of the targets
 */
record DatabaseCheck(
        PlatformInspector inspector, String database, boolean rollsFrom2x, Set<String> accepted) {

    static final String BACKUP = "database-backup";
    static final String COLUMNS = "columns-missing";

    /** Takes the archive or image of each target, by its release. */
    CheckResult run(Map<String, String> targets, MemberVersion from) throws InterruptedException {
        List<Finding> findings = new ArrayList<>();
        String first = targets.keySet().stream().filter(Trait.NACOS_3::test).findFirst().orElse("");
        new Finding(
                        "",
                        "needs-route",
                        "Nacos %s does not copy the default namespace of %s, and the driver runs no SQL on %s"
                                .formatted(first, from, database),
                        "go through %s: give it to catamaran upgrade init as the target, and %s with --then"
                                .formatted(
                                        NacosReleases.PREFERRED.stream()
                                                .filter(Trait.MIGRATES_DEFAULT_NAMESPACE)
                                                .findFirst()
                                                .orElseThrow(),
                                        first))
                .when(
                        !first.isEmpty()
                                && !Trait.NACOS_3.test(from)
                                && !Trait.MIGRATES_DEFAULT_NAMESPACE.test(first))
                .ifPresent(findings::add);
        if (!accepted.contains(COLUMNS)) {
            try {
                addMissingColumns(targets, findings);
            } catch (IOException e) {
                String evidence =
                        "the columns of the %s database are unknown: %s"
                                .formatted(database, e.getMessage());
                findings.add(
                        new Finding(
                                "",
                                COLUMNS,
                                evidence,
                                "repair that. Or have your DBA compare the tables with the target's"
                                        + " schema file, and add --accept "
                                        + COLUMNS));
            }
        }
        String evidence =
                "the driver cannot dump a %s database. It exports the configs, betas and namespaces, but no users, permissions, history or AI resources"
                        .formatted(database);
        new Finding(
                        "",
                        BACKUP,
                        evidence,
                        "back the database up with its own tools, and confirm that with --accept "
                                + BACKUP)
                .when(!accepted.contains(BACKUP))
                .ifPresent(findings::add);
        return CheckResult.of(findings);
    }

    private void addMissingColumns(Map<String, String> targets, List<Finding> findings)
            throws IOException, InterruptedException {
        Map<String, Set<String>> present = inspector.databaseColumns();
        Set<String> named = new HashSet<>();
        for (Map.Entry<String, String> target : targets.entrySet()) {
            String own = inspector.schemaIn(target.getValue(), database);
            // all dialects have the same names for tables and columns
            String schema = own.isEmpty() ? inspector.schemaIn(target.getValue(), "mysql") : own;
            List<String> missing =
                    DatabaseColumns.missing(
                            DatabaseColumns.neededBy(
                                    NacosReleases.version(target.getKey()), schema),
                            present);
            if (Trait.MIGRATES_DEFAULT_NAMESPACE.test(target.getKey())) {
                missing.addAll(DatabaseColumns.lackingDefaults(present));
            }
            missing.removeAll(named);
            if (named.addAll(missing)) {
                String evidence =
                        "the database lacks what Nacos %s needs: %s"
                                .formatted(target.getKey(), String.join(", ", missing));
                String source =
                        own.isEmpty()
                                ? "the database plugin's schema file"
                                : "the target's " + SchemaAddition.file(database);
                String remedy =
                        "have your DBA add them as %s defines them, with NULL allowed or a default for each new column. Do not run that whole file, which may drop the tables first. If the plugin uses other names, add --accept %s"
                                .formatted(source, COLUMNS);
                findings.add(new Finding("", COLUMNS, evidence, remedy));
            }
        }
        if (rollsFrom2x
                && targets.keySet().stream()
                        .anyMatch(release -> Trait.MIGRATES_DEFAULT_NAMESPACE.test(release))) {
            DatabaseColumns.tooPrecise(present).forEach(column -> findings.add(tooPrecise(column)));
        }
    }

    private static Finding tooPrecise(String column) {
        return new Finding(
                "",
                COLUMNS,
                "the column %s stores parts of a millisecond. During the roll, Nacos 3.x would then serve changed configs of the default namespace up to 30 s late"
                        .formatted(column),
                "have your DBA change its type to a timestamp with three fractional digits, such as"
                        + " timestamp(3)");
    }
}
