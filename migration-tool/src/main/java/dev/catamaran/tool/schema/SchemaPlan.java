package dev.catamaran.tool.schema;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.schema.Gap.Effect;
import dev.catamaran.tool.schema.Schema.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a schema lacks for a Nacos version and for older servers that write beside it. Pure.
 *
 * @param create whether the database may be empty, and gets the tables of older servers too
 */
public record SchemaPlan(MemberVersion version, boolean create, List<Gap> gaps) {

    /** The plan for a database that Nacos servers use already. */
    public static SchemaPlan of(Schema schema, MemberVersion version) {
        return of(schema, version, false);
    }

    public static SchemaPlan of(Schema schema, MemberVersion version, boolean create) {
        return new SchemaPlan(
                version,
                create,
                notNacos(schema, create)
                        .map(List::of)
                        .orElseGet(() -> SchemaCheck.of(schema, version, create)));
    }

    /** Why this is not the database of a Nacos cluster; empty if it is, or may become one. */
    static Optional<Gap> notNacos(Schema schema, boolean create) {
        Table configs = schema.tables().get(NacosTables.CONFIGS);
        String rename = "Name the database of db.url.0 of the servers, and a user who may read it";
        if (configs != null) {
            return configs.columns().containsKey("data_id")
                    ? Optional.empty()
                    : refusal(
                            "this is not a Nacos database: its config_info has no data_id",
                            rename + ".");
        }
        List<String> others =
                schema.tables().keySet().stream()
                        .filter(name -> !name.startsWith("catamaran_"))
                        .sorted()
                        .toList();
        if (!others.isEmpty()) {
            return refusal(
                    "this is not a Nacos database: it has no table config_info, but others, such as"
                            + " "
                            + others.get(0),
                    create ? "Name an empty database." : rename + ".");
        }
        return create
                ? Optional.empty()
                : refusal(
                        "the database is empty: it has no table config_info",
                        rename
                                + ". For a new cluster, create the tables: catamaran schema apply"
                                + " --create");
    }

    private static Optional<Gap> refusal(String problem, String remedy) {
        return Optional.of(new Gap(Effect.NO_START, problem, Optional.empty(), remedy));
    }

    /** The changes, one for each gap, in order. */
    public List<Change> changes() {
        return gaps.stream().flatMap(gap -> gap.change().stream()).toList();
    }

    /** The changes as one statement for each table, since each ALTER may rebuild its table. */
    public List<Change> statements() {
        Map<String, Change> byTable = new LinkedHashMap<>();
        changes().forEach(change -> byTable.merge(change.table(), change, Change::and));
        return List.copyOf(byTable.values());
    }

    /** Whether one of the changes makes this column longer. */
    public boolean widens(String table, String column) {
        return changes().stream()
                .anyMatch(change -> change.name().equals(SchemaCheck.WIDEN + table + "." + column));
    }

    /** The defects that a person has to repair first. */
    public List<Gap> obstacles() {
        return gaps.stream().filter(gap -> gap.change().isEmpty()).toList();
    }

    /** Whether the version and older servers can use the schema as it is. */
    public boolean fits() {
        return defects().isEmpty();
    }

    /** The gaps that make something fail. */
    public List<Gap> defects() {
        return gaps.stream().filter(gap -> gap.effect() != Effect.MINOR).toList();
    }

    /** The obstacles as refusals. */
    public List<Finding> refusals(String place) {
        return obstacles().stream()
                .map(gap -> Finding.refuses("needs-repair", gap.problem(), place, gap.remedy()))
                .toList();
    }
}
