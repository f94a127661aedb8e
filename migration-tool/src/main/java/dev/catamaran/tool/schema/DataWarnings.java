package dev.catamaran.tool.schema;

import dev.catamaran.tool.model.Finding;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds rows and settings that no change of the schema repairs, and that an upgrade trips over. */
final class DataWarnings {

    private static final int MAX_KEYS = 5;

    private final Statement statement;
    private final String place;
    private final List<Finding> warnings = new ArrayList<>();

    private DataWarnings(Statement statement, String place) {
        this.statement = statement;
        this.place = place;
    }

    static List<Finding> of(NacosDatabase database, Connection connection, Schema schema)
            throws SQLException {
        try (Statement statement = connection.createStatement()) {
            DataWarnings found = new DataWarnings(statement, database.place());
            if (hasKeys(schema, NacosTables.CONFIGS)) {
                found.publicTenant();
            }
            if (hasKeys(schema, "config_info_gray") && hasKeys(schema, "config_info_beta")) {
                found.stoppedBetas();
            }
            Optional<Change> tagFix = TagMigrationFix.changeFor(schema);
            if (tagFix.isPresent()
                    && !database.isPostgres()
                    && hasKeys(schema, "config_info_tag")) {
                found.taggedConfigs(tagFix.get());
            }
            if (schema.hasDuplicateRoles()) {
                found.warn(
                        "duplicate-roles",
                        "roles holds a row twice, so its unique key is not added",
                        "Servers work without it. To get it, remove the duplicates and apply.");
            }
            Optional<String> zone = database.urlTimeZone();
            if (database.alignedZone().isPresent()) {
                found.daylightSaving(database.alignedZone().get());
            } else if (zone.isPresent()) {
                found.timeZone(zone.get());
            }
            return List.copyOf(found.warnings);
        }
    }

    private static boolean hasKeys(Schema schema, String name) {
        Schema.Table table = schema.tables().get(name);
        return table != null && table.columns().keySet().containsAll(NacosTables.key(name));
    }

    private void publicTenant() throws SQLException {
        keys("config_info c WHERE c.tenant_id = 'public'")
                .ifPresent(
                        keys ->
                                warn(
                                        "tenant-public",
                                        "configs are stored under the tenant 'public', not under"
                                                + " the default tenant '': "
                                                + keys,
                                        "Nacos 2.5.1 hides them, and 3.0 may refuse to start if a"
                                                + " key exists under both. Publish what you need"
                                                + " without a namespace and delete these before the"
                                                + " upgrade."));
    }

    private void stoppedBetas() throws SQLException {
        keys("config_info_gray c WHERE c.gray_name = 'beta' AND NOT EXISTS (SELECT 1 FROM"
                        + " config_info_beta b WHERE b.data_id = c.data_id AND b.group_id ="
                        + " c.group_id AND b.tenant_id = c.tenant_id)")
                .ifPresent(
                        keys ->
                                warn(
                                        "beta-only-in-gray",
                                        "beta releases are in config_info_gray but not in"
                                                + " config_info_beta: "
                                                + keys,
                                        "Nacos 2.5 serves them and older servers do not. If an"
                                                + " older server stopped them, stop them again"
                                                + " through 2.5."));
    }

    private void taggedConfigs(Change fix) throws SQLException {
        keys("config_info_tag c")
                .ifPresent(
                        keys ->
                                warn(
                                        "tags-block-start",
                                        "Nacos 2.5 can hang at its start on these tagged configs: "
                                                + keys,
                                        "schema apply prevents that if its user may alter tables."
                                                + " Otherwise run: "
                                                + fix.ddl()));
    }

    private Optional<String> keys(String from) throws SQLException {
        List<String> keys = new ArrayList<>();
        try (ResultSet row =
                statement.executeQuery(
                        "SELECT c.group_id, c.data_id FROM %s ORDER BY 1, 2 LIMIT %d"
                                .formatted(from, MAX_KEYS + 1))) {
            while (row.next()) {
                keys.add(
                        keys.size() == MAX_KEYS
                                ? "and more"
                                : row.getString(1) + "/" + row.getString(2));
            }
        }
        return keys.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", keys));
    }

    private void daylightSaving(ZoneId zone) {
        if (zone.getRules().nextTransition(Instant.now()) != null) {
            warn(
                    "daylight-saving",
                    "the URL's time zone %s changes its offset, and the sessions of Nacos 2.x keep today's"
                            .formatted(zone),
                    "Do not upgrade across a clock change. After the next one, the times of configs"
                        + " are off by that change, but stay in order. To correct them, load"
                        + " MySQL's time zone tables and name the zone in the URL's time_zone.");
        }
    }

    /** Up to 2.3 servers stamp rows in the URL's zone; later ones use the database's clock. */
    private void timeZone(String zone) throws SQLException {
        ZoneOffset ofUrl;
        try {
            ofUrl = ZoneId.of(zone, ZoneId.SHORT_IDS).getRules().getOffset(Instant.now());
        } catch (DateTimeException unknown) {
            // such as SERVER or LOCAL, which name no zone
            return;
        }
        try (ResultSet row =
                statement.executeQuery("SELECT TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(), NOW())")) {
            row.next();
            ZoneOffset ofDatabase = ZoneOffset.ofTotalSeconds(row.getInt(1));
            if (!ofDatabase.equals(ofUrl)) {
                warn(
                        "time-zones-differ",
                        "the URL names the time zone %s, and the database runs at UTC%s"
                                .formatted(zone, ofDatabase.getId().replace("Z", "")),
                        "Nacos 2.4 and later stamp rows by the database's clock, so a later write"
                                + " can look older, and caches then ignore it. Set serverTimezone"
                                + " to the database's zone on all servers.");
            }
        }
    }

    private void warn(String code, String what, String todo) {
        warnings.add(Finding.warns(code, what, place, todo));
    }
}
