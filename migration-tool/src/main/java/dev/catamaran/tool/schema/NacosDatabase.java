package dev.catamaran.tool.schema;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.jdbc.MysqlUrl;
import dev.catamaran.tool.jdbc.SessionTimeZone;
import dev.catamaran.tool.model.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The config database of a Nacos cluster, and the login to it. */
public final class NacosDatabase {

    public static final String USER_VARIABLE = "CATAMARAN_DB_USER";
    public static final String PASSWORD_VARIABLE = "CATAMARAN_DB_PASSWORD";

    private static final Pattern POSTGRES =
            Pattern.compile("jdbc:postgresql://([^/?@;\\s]+/[^/?;]+)(\\?.*)?");
    private static final Pattern TIME_ZONE =
            Pattern.compile("[?&;](?:serverTimezone|connectionTimeZone)=([^&]+)");

    private final String url;

    /** Empty for PostgreSQL. */
    private final Optional<MysqlUrl> mysql;

    private final String place;
    private final String user;
    private final String password;

    /** Where URL and login come from, for messages. */
    private final String source;

    private NacosDatabase(String url, String user, String password, String source)
            throws SchemaException {
        this.url = url;
        this.user = user;
        this.password = password;
        this.source = source;
        Matcher postgres = POSTGRES.matcher(url);
        if (postgres.matches()) {
            mysql = Optional.empty();
            place = postgres.group(1);
            return;
        }
        try {
            mysql = Optional.of(MysqlUrl.parse(url));
        } catch (IllegalArgumentException e) {
            throw new SchemaException(
                    "bad-url",
                    String.valueOf(e.getMessage()),
                    source,
                    "MySQL, MariaDB and PostgreSQL are supported.");
        }
        place = mysql.get().place();
    }

    /** The database of a URL. Does not connect yet. */
    public static NacosDatabase of(String url, String user, String password)
            throws SchemaException {
        return new NacosDatabase(url, user, password, "the URL, the user and the password");
    }

    /** The database of a URL, with user and password from the environment. */
    public static NacosDatabase of(String url, Map<String, String> environment)
            throws SchemaException {
        String user = environment.getOrDefault(USER_VARIABLE, "");
        NacosDatabase database =
                new NacosDatabase(
                        url,
                        user,
                        environment.getOrDefault(PASSWORD_VARIABLE, ""),
                        "--url, " + USER_VARIABLE + " and " + PASSWORD_VARIABLE);
        if (user.isEmpty()) {
            throw new SchemaException(
                    "no-user",
                    "no database user is given",
                    database.place(),
                    "Set " + USER_VARIABLE + " and " + PASSWORD_VARIABLE + ".");
        }
        return database;
    }

    /**
     * The database that the servers of this home write to. Of several URLs that is the first
     * writable one, as in Nacos, so this connects if the home has more than one.
     */
    public static NacosDatabase ofHome(Path home, Map<String, String> environment)
            throws IOException {
        DatabaseSettings settings = DatabaseSettings.read(home, environment);
        try {
            if (settings.embedded()) {
                throw new SchemaException(
                        "embedded-derby",
                        "the home keeps its configuration in embedded Derby",
                        home.toString(),
                        DatabaseSettings.embeddedRemedy(home));
            }
            String number = settings.properties().get("db.num").orElse("1");
            int count = number.matches("[1-9]\\d?") ? Integer.parseInt(number) : 1;
            List<NacosDatabase> candidates = new ArrayList<>();
            for (int i = 0; i < count && settings.url(i).isPresent(); i++) {
                candidates.add(
                        new NacosDatabase(
                                settings.url(i).orElseThrow(),
                                settings.user(i).orElse(""),
                                settings.password(i),
                                "db.url.%1$d, db.user.%1$d and db.password.%1$d of %2$s"
                                        .formatted(i, home)));
            }
            return candidates.size() == 1 ? candidates.get(0) : primary(candidates);
        } catch (NacosProperties.UnresolvedException e) {
            throw new SchemaException(
                    "unresolved-setting",
                    String.valueOf(e.getMessage()),
                    home.toString(),
                    "Run the command with the server's environment variables.");
        }
    }

    /** The first writable database; failing that the first replica, which can still be read. */
    private static NacosDatabase primary(List<NacosDatabase> candidates) throws SchemaException {
        List<NacosDatabase> replicas = new ArrayList<>();
        List<Finding> failures = new ArrayList<>();
        for (NacosDatabase candidate : candidates) {
            try {
                if (candidate.isWritable()) {
                    return candidate;
                }
                replicas.add(candidate);
            } catch (SchemaException e) {
                failures.addAll(e.findings());
            }
        }
        return replicas.stream().findFirst().orElseThrow(() -> new SchemaException(failures));
    }

    private boolean isWritable() throws SchemaException {
        String query = isPostgres() ? "SELECT pg_is_in_recovery()" : "SELECT @@read_only <> 0";
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() && !row.getBoolean(1);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Hosts and database, without any option. */
    public String place() {
        return place;
    }

    String user() {
        return user;
    }

    public boolean isPostgres() {
        return mysql.isEmpty();
    }

    /** Refuses PostgreSQL, whose schema belongs to a plugin. */
    public void requireMySql() throws SchemaException {
        if (isPostgres()) {
            throw new SchemaException(
                    "postgresql",
                    "a PostgreSQL schema belongs to its datasource plugin and is only checked",
                    place,
                    "See what is missing with catamaran schema check, and add it as the plugin"
                            + " defines it. Do not run the plugin's whole schema file: it may drop"
                            + " the tables first.");
        }
    }

    /** The zone in which servers with this URL write times, if it names one. */
    Optional<String> urlTimeZone() {
        Matcher option = TIME_ZONE.matcher(url);
        return option.find() && !isPostgres()
                ? Optional.of(
                        option.group(1)
                                .replaceAll("(?i)%2B", "+")
                                .replaceAll("(?i)%2F", "/")
                                .replaceAll("(?i)%3A", ":"))
                : Optional.empty();
    }

    /** The zone to which the sessions of a Nacos 2.x that Catamaran sets up are aligned. */
    public Optional<ZoneId> alignedZone() {
        return SessionTimeZone.zoneOf(url);
    }

    /** A session in the database's own time zone, in which a statement may take any time. */
    public Connection connect() throws SchemaException {
        try {
            return mysql.isEmpty()
                    ? DriverManager.getConnection(url, user, password)
                    : mysql.get()
                            .withTimeout(Duration.ZERO)
                            .with("forceConnectionTimeZoneToSession", "false")
                            .open(user, password);
        } catch (SQLException e) {
            throw new SchemaException(
                    "unreachable",
                    // PostgreSQL's driver quotes a URL that it cannot parse
                    "the database cannot be read as user %s: %s"
                            .formatted(user, SqlErrors.message(e).replace(url, place)),
                    place,
                    MysqlUrl.advice(e, source) + ".");
        }
    }

    /** Reads its tables. */
    public Schema schema() throws SchemaException {
        try (Connection connection = connect()) {
            return SchemaReader.read(connection);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** An error of this database, with the remedy that fits it. */
    public SchemaException failure(SQLException e) {
        String what = SqlErrors.message(e);
        if (SqlErrors.isDenied(e)) {
            return new SchemaException(
                    "missing-rights", what, place, "Grant that right, or use another user.");
        }
        if (SqlErrors.isReadOnly(e)) {
            return new SchemaException(
                    "read-only", what, place, "Name the primary server, not a replica.");
        }
        if (SqlErrors.isLockTimeout(e)) {
            return SqlErrors.lockTimeout(this, "a table");
        }
        return new SchemaException(
                "database-error", what, place, "Remove that cause and run the command again.");
    }
}
