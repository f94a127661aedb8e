package dev.catamaran.it.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Makes and opens the database before the server does. It gives an embedded one 10 s, which loading
 * its classes alone takes on a busy machine, and then does not start; an external one it wants to
 * find with its tables.
 */
final class OpenedDatabase {

    private static final String USER = "nacos";
    private static final String COMMENT = "(?s)/\\*.*?\\*/|(?m)--[^\n]*$";

    private OpenedDatabase() {}

    /** Makes the database of the first argument with the tables in the file of the second. */
    public static void main(String[] args) throws IOException, SQLException {
        fill(args[0], Paths.get(args[1]));
    }

    static void open() throws IOException, SQLException {
        String home = System.getProperty("nacos.home");
        Path tables = Paths.get(home, "conf", "derby-schema.sql");
        if (Boolean.getBoolean("embeddedStorage")) {
            try {
                connect(home + "/data/derby-data").close();
            } catch (SQLException e) {
                System.err.println("The database was not opened beforehand: " + e.getMessage());
            }
        } else if (Files.exists(tables)) {
            fill("memory:external", tables);
        }
    }

    private static Connection connect(String database) throws SQLException {
        return DriverManager.getConnection("jdbc:derby:" + database + ";create=true", USER, USER);
    }

    private static void fill(String database, Path schema) throws IOException, SQLException {
        String tables = new String(Files.readAllBytes(schema), StandardCharsets.UTF_8);
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            for (String one : tables.replaceAll(COMMENT, "").split(";")) {
                execute(statement, one);
            }
        }
    }

    /** The files of some releases hold statements that their own database refuses. */
    private static void execute(Statement statement, String one) {
        try {
            if (!one.trim().isEmpty()) {
                statement.execute(one);
            }
        } catch (SQLException e) {
            System.err.println("Not in the database: " + e.getMessage());
        }
    }
}
