package dev.catamaran.tool.schema;

import static java.util.Objects.requireNonNullElse;

import dev.catamaran.judgement.MemberVersion;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Reads the tables and columns of any database from JDBC metadata, with the Nacos server's own
 * driver.
 */
public final class DatabaseColumns {

    private static final String DEFAULT_DRIVER = "com.mysql.cj.jdbc.Driver";
    private static final String POOL = "db.pool.config.";
    private static final int LOGIN_SECONDS = 20;

    /** Follows the name of a column that neither allows NULL nor has a default. */
    private static final String REQUIRED = " (required)";

    /** Follows the name of a timestamp column that stores parts of a millisecond. */
    private static final String SUBMILLISECOND = " (finer than milliseconds)";

    /** The tables whose default namespace Nacos 3.x copies. */
    private static final List<String> COPIED = List.of("config_info", "config_info_gray");

    private DatabaseColumns() {}

    /** The name of the driver's class file in its jar. */
    public static String driverEntry(DatabaseSettings settings) {
        return settings.driverClass().orElse(DEFAULT_DRIVER).replace('.', '/') + ".class";
    }

    /** The jars of a home in which the driver may be. */
    public static List<Path> jarsOf(Path home) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (Path folder : List.of(home.resolve("plugins"), home.resolve("target"))) {
            if (Files.isDirectory(folder)) {
                try (Stream<Path> files = Files.walk(folder, 2, FileVisitOption.FOLLOW_LINKS)) {
                    files.filter(file -> file.toString().endsWith(".jar"))
                            .sorted()
                            .forEach(jars::add);
                }
            }
        }
        return jars;
    }

    /**
     * Returns the columns of each table that Nacos's queries find, in lower case. The driver may be
     * a library inside one of the jars.
     */
    public static Map<String, Set<String>> read(DatabaseSettings settings, List<Path> jars)
            throws IOException {
        String name = settings.driverClass().orElse(DEFAULT_DRIVER);
        String url =
                settings.url(0)
                        .orElseThrow(
                                () ->
                                        new IOException(
                                                "the settings have no db.url.0. Name the home of a"
                                                    + " server that uses an external database"));
        Properties login = new Properties();
        login.putAll(Map.of("user", settings.user(0).orElse(""), "password", settings.password(0)));
        Path library = Files.createTempFile("catamaran-driver", ".jar");
        try (URLClassLoader loader =
                new URLClassLoader(
                        new URL[] {find(driverEntry(settings), jars, library).toUri().toURL()},
                        ClassLoader.getPlatformClassLoader())) {
            DriverManager.setLoginTimeout(LOGIN_SECONDS);
            Driver driver =
                    loader.loadClass(name).asSubclass(Driver.class).getConstructor().newInstance();
            if (!driver.acceptsURL(url)) {
                throw new IOException(
                        name + " does not take db.url.0. Correct db.pool.config.driverClassName");
            }
            try (Connection connection = driver.connect(url, login)) {
                applyPoolSettings(connection, settings);
                return read(connection);
            }
        } catch (ReflectiveOperationException | LinkageError | ClassCastException e) {
            throw new IOException("the JDBC driver %s cannot be used: %s".formatted(name, e), e);
        } catch (SQLException e) {
            // the URL may hold a password
            throw new IOException(
                    "the database cannot be read: "
                            + String.valueOf(e.getMessage()).replace(url, "db.url.0"),
                    e);
        } finally {
            Files.delete(library);
        }
    }

    /** Nacos's connection pool applies these to each connection. */
    private static void applyPoolSettings(Connection connection, DatabaseSettings settings)
            throws SQLException {
        Optional<String> schema = settings.properties().get(POOL + "schema");
        if (schema.isPresent()) {
            connection.setSchema(schema.get());
        }
        Optional<String> first =
                settings.properties().get(POOL + "connectionInitSql", POOL + "connection-init-sql");
        if (first.isPresent()) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(first.get());
            }
        }
    }

    /** A name can lead to another schema, by a search path or a synonym. */
    private static Map<String, Set<String>> read(Connection connection) throws SQLException {
        Set<String> schemas = new LinkedHashSet<>();
        schemas.add(requireNonNullElse(connection.getSchema(), ""));
        for (String name : List.of("config_info", "CONFIG_INFO")) {
            try (ResultSet row =
                    connection.getMetaData().getTables(connection.getCatalog(), null, name, null)) {
                while (row.next()) {
                    schemas.add(requireNonNullElse(row.getString("TABLE_SCHEM"), ""));
                }
            }
        }
        Map<String, Set<String>> tables = new TreeMap<>();
        for (String schema : schemas) {
            for (Map.Entry<String, Set<String>> table : tablesIn(connection, schema).entrySet()) {
                Set<String> names = new TreeSet<>();
                table.getValue().forEach(column -> names.add(column.replaceFirst(" .*", "")));
                if (names.equals(columnsFound(connection, table.getKey()))) {
                    tables.putIfAbsent(table.getKey(), table.getValue());
                }
            }
        }
        if (!tables.containsKey("config_info")) {
            throw new SQLException(
                    "a query finds no table config_info, so the schema of Nacos's tables is"
                            + " unknown. Add no table, since it could hide the real one");
        }
        return tables;
    }

    /** The columns of a query without rows; none if the database cannot resolve the name. */
    private static Set<String> columnsFound(Connection connection, String table)
            throws SQLException {
        Set<String> columns = new TreeSet<>();
        if (!table.matches("\\w+")) {
            return columns;
        }
        try (Statement statement = connection.createStatement();
                ResultSet none =
                        statement.executeQuery("SELECT * FROM " + table + " WHERE 1 = 0")) {
            for (int i = 1; i <= none.getMetaData().getColumnCount(); i++) {
                columns.add(none.getMetaData().getColumnName(i).toLowerCase(Locale.ROOT));
            }
        } catch (SQLException e) {
            // class 42 holds unknown names and missing rights, and anything else proves no absence
            if (!String.valueOf(e.getSQLState()).startsWith("42")) {
                throw e;
            }
        }
        return columns;
    }

    private static Map<String, Set<String>> tablesIn(Connection connection, String schema)
            throws SQLException {
        Map<String, Set<String>> tables = new TreeMap<>();
        try (ResultSet row =
                connection
                        .getMetaData()
                        .getColumns(
                                connection.getCatalog(),
                                schema.isEmpty() ? null : schema,
                                "%",
                                "%")) {
            while (row.next()) {
                // the argument is a pattern, in which _ matches any character
                if (schema.isEmpty() || schema.equals(row.getString("TABLE_SCHEM"))) {
                    tables.computeIfAbsent(
                                    row.getString("TABLE_NAME").toLowerCase(Locale.ROOT),
                                    table -> new TreeSet<>())
                            .add(column(row));
                }
            }
        }
        return tables;
    }

    private static String column(ResultSet row) throws SQLException {
        String name = row.getString("COLUMN_NAME").toLowerCase(Locale.ROOT);
        boolean isRequired =
                row.getInt("NULLABLE") == DatabaseMetaData.columnNoNulls
                        && row.getString("COLUMN_DEF") == null;
        boolean isFine =
                row.getInt("DATA_TYPE") == Types.TIMESTAMP && row.getInt("DECIMAL_DIGITS") > 3;
        return name + (isRequired ? REQUIRED : "") + (isFine ? SUBMILLISECOND : "");
    }

    /** Whether the column is present, and its entry has this remark. */
    private static boolean has(Set<String> columns, String column, String remark) {
        return columns.stream()
                .anyMatch(
                        entry -> (entry + " ").startsWith(column + " ") && entry.contains(remark));
    }

    /** Returns the jar with this entry. A nested one is copied to {@code library}. */
    private static Path find(String entry, List<Path> jars, Path library) throws IOException {
        for (Path file : jars) {
            try (ZipFile jar = new ZipFile(file.toFile())) {
                if (jar.getEntry(entry) != null) {
                    return file;
                }
                for (ZipEntry nested :
                        jar.stream().filter(one -> one.getName().endsWith(".jar")).toList()) {
                    Files.write(library, jar.getInputStream(nested).readAllBytes());
                    try (ZipFile inner = new ZipFile(library.toFile())) {
                        if (inner.getEntry(entry) != null) {
                            return library;
                        }
                    }
                }
            } catch (ZipException notAJar) {
                // the failure below says what was not found
            }
        }
        throw new IOException(
                "no jar of the server has the JDBC driver %s. Put its jar into the folder plugins"
                        .formatted(entry));
    }

    /**
     * What a release needs, by its schema file. Without one, only what 3.0 and earlier need is
     * known.
     */
    public static Map<String, Set<String>> neededBy(MemberVersion release, String schemaFile) {
        Map<String, Set<String>> needed = SchemaAddition.columnsIn(schemaFile);
        if (needed.isEmpty()) {
            MemberVersion known = NacosTables.knows(release) ? release : NacosTables.GRAY_ONLY;
            NacosTables.ALL.stream()
                    .filter(
                            table ->
                                    !NacosTables.isBefore(known, table.since())
                                            && NacosTables.isBefore(known, table.until()))
                    .forEach(
                            table ->
                                    needed.putAll(
                                            SchemaAddition.columnsIn(
                                                    table.ddl(known, "utf8_bin"))));
        }
        return needed;
    }

    /**
     * The columns that need a default, because Nacos 3.x leaves them out when it copies the default
     * namespace. A trial must not make that copy, and so cannot show this.
     */
    public static List<String> lackingDefaults(Map<String, Set<String>> present) {
        List<String> lacking = new ArrayList<>();
        for (String table : COPIED) {
            for (String column : List.of("gmt_create", "gmt_modified")) {
                if (has(present.getOrDefault(table, Set.of()), column, REQUIRED)) {
                    lacking.add("a default for the column " + table + "." + column);
                }
            }
        }
        return lacking;
    }

    /**
     * The timestamps that are too precise for a cluster of 2.x and 3.x. Nacos 3.x copies a change
     * of 2.x only if the copy's time equals what it has read, in milliseconds. Otherwise its
     * clients see the change up to 30 s late.
     */
    public static List<String> tooPrecise(Map<String, Set<String>> present) {
        return COPIED.stream()
                .filter(
                        table ->
                                has(
                                        present.getOrDefault(table, Set.of()),
                                        "gmt_modified",
                                        SUBMILLISECOND))
                .map(table -> table + ".gmt_modified")
                .toList();
    }

    /** Names each table and column that is needed and absent. */
    public static List<String> missing(
            Map<String, Set<String>> needed, Map<String, Set<String>> present) {
        List<String> missing = new ArrayList<>();
        needed.forEach(
                (table, columns) -> {
                    Set<String> found = present.get(table);
                    if (found == null) {
                        missing.add("the table " + table);
                    } else {
                        columns.stream()
                                .filter(column -> !has(found, column, ""))
                                .forEach(
                                        column ->
                                                missing.add("the column " + table + "." + column));
                    }
                });
        return missing;
    }
}
