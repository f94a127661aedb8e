package dev.catamaran.tool.companion;

import static java.util.Objects.requireNonNullElse;

import dev.catamaran.tool.companion.Schema.Column;
import dev.catamaran.tool.companion.Schema.Table;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the schema of a Nacos server's database. Its URL is written for Connector/J, whose options
 * the MariaDB driver reads differently or not at all, so only the place and TLS are carried over.
 */
final class NacosDatabase {

    private static final Pattern URL =
            Pattern.compile(
                    "jdbc:(?:mysql|mariadb):(?:\\w+:)?//([\\w.,:\\[\\]-]+/[^?/;]+)(?:\\?(.*))?");

    /** Connector/J's name of an option, and the MariaDB driver's. */
    private static final Map<String, String> OPTIONS =
            Map.of(
                    "allowPublicKeyRetrieval", "allowPublicKeyRetrieval",
                    "serverRSAPublicKeyFile", "serverRsaPublicKeyFile",
                    "trustCertificateKeyStoreUrl", "trustStore",
                    "trustCertificateKeyStorePassword", "trustStorePassword",
                    "clientCertificateKeyStoreUrl", "keyStore",
                    "clientCertificateKeyStorePassword", "keyStorePassword");

    private final String place;
    private final Map<String, String> options = new HashMap<>();

    NacosDatabase(String url) throws CompanionRefusal {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            // the URL may hold a password, so it is not shown
            throw new CompanionRefusal(
                    "db.url.0 of the member's home is not understood. Write it as"
                            + " jdbc:mysql://HOST:PORT/DATABASE?OPTIONS.");
        }
        place = parts.group(1);
        for (String option : requireNonNullElse(parts.group(2), "").split("&", -1)) {
            String[] pair = option.split("=", 2);
            options.put(pair[0], pair.length == 2 ? pair[1] : "");
        }
    }

    /** Hosts and database, without any option. */
    String place() {
        return place;
    }

    /** The MariaDB driver's TLS modes to try in turn: Connector/J prefers TLS unless told. */
    List<String> sslModes() {
        String legacy =
                is("useSSL", "false")
                        ? "DISABLED"
                        : is("verifyServerCertificate", "true")
                                ? "VERIFY_CA"
                                : is("requireSSL", "true") ? "REQUIRED" : "PREFERRED";
        return switch (options.getOrDefault("sslMode", legacy).toUpperCase(Locale.ROOT)) {
            case "DISABLED", "DISABLE" -> List.of("disable");
            case "PREFERRED" -> List.of("trust", "disable");
            case "REQUIRED", "TRUST" -> List.of("trust");
            case "VERIFY_CA", "VERIFY-CA" -> List.of("verify-ca");
            default -> List.of("verify-full");
        };
    }

    private boolean is(String option, String value) {
        return value.equalsIgnoreCase(options.get(option));
    }

    Schema schema(String user, String password) throws CompanionRefusal {
        Properties properties = new Properties();
        OPTIONS.forEach(
                (from, to) ->
                        Optional.ofNullable(options.get(from))
                                .ifPresent(value -> properties.setProperty(to, value)));
        properties.putAll(
                Map.of(
                        "user",
                        user,
                        "password",
                        password,
                        "connectTimeout",
                        "5000",
                        "socketTimeout",
                        "30000"));
        String failure = "";
        for (String mode : sslModes()) {
            properties.setProperty("sslMode", mode);
            try (Connection connection =
                            DriverManager.getConnection("jdbc:mariadb://" + place, properties);
                    Statement statement = connection.createStatement()) {
                return read(statement);
            } catch (SQLException e) {
                failure = String.valueOf(e.getMessage());
            }
        }
        throw new CompanionRefusal(
                ("the database %s cannot be read as user %s: %s. Check that it runs and admits this"
                     + " machine, and db.url.0, db.user.0 and db.password.0 of the member's home.")
                        .formatted(place, user, failure));
    }

    private static Schema read(Statement statement) throws SQLException {
        Map<String, Table> tables = new HashMap<>();
        try (ResultSet row = statement.executeQuery(query("TABLE_COLLATION", "TABLES"))) {
            while (row.next()) {
                tables.put(
                        row.getString(1),
                        new Table(text(row, 2), new HashMap<>(), new HashSet<>()));
            }
        }
        try (ResultSet row =
                statement.executeQuery(
                        query(
                                "LOWER(COLUMN_NAME), COLUMN_TYPE, CHARACTER_MAXIMUM_LENGTH,"
                                        + " COLLATION_NAME, IS_NULLABLE, COLUMN_DEFAULT, EXTRA",
                                "COLUMNS"))) {
            while (row.next()) {
                Optional<String> generated =
                        Optional.of(text(row, 8))
                                .filter(
                                        extra ->
                                                extra.matches(
                                                        "(?i).*(auto_increment|generated).*"));
                Table table = tables.get(row.getString(1));
                if (table != null) {
                    table.columns()
                            .put(
                                    text(row, 2),
                                    new Column(
                                            text(row, 3),
                                            row.getLong(4),
                                            text(row, 5),
                                            text(row, 6).equals("YES"),
                                            Optional.ofNullable(row.getString(7))
                                                    .or(() -> generated)));
                }
            }
        }
        try (ResultSet row =
                statement.executeQuery(
                        query("GROUP_CONCAT(LOWER(COLUMN_NAME))", "STATISTICS")
                                + " AND NON_UNIQUE = 0 GROUP BY TABLE_NAME, INDEX_NAME")) {
            while (row.next()) {
                Table table = tables.get(row.getString(1));
                if (table != null) {
                    table.uniqueKeys().add(Set.copyOf(List.of(text(row, 2).split(","))));
                }
            }
        }
        return new Schema(tables);
    }

    private static String query(String columns, String view) {
        return ("SELECT TABLE_NAME, %s FROM information_schema.%s WHERE TABLE_SCHEMA"
                        + " = DATABASE()")
                .formatted(columns, view);
    }

    private static String text(ResultSet row, int column) throws SQLException {
        return requireNonNullElse(row.getString(column), "");
    }
}
