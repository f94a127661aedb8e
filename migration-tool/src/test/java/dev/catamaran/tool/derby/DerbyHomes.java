package dev.catamaran.tool.derby;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

/** Homes with a small Derby database, in the column types that Nacos uses there. */
public final class DerbyHomes {

    /** Chinese, CRLF, quotes, a backslash and an emoji; about 1 MB. */
    public static final String CONTENT = "名字: 'a\\b' \"😀\"\r\n".repeat(45_000);

    private static final String TABLES =
            """
            CREATE TABLE config_info (id bigint PRIMARY KEY, data_id varchar(255),
              group_id varchar(128), tenant_id varchar(128) DEFAULT '', content CLOB,
              gmt_modified timestamp DEFAULT '2020-01-02 11:04:05.678', src_ip varchar(50),
              encrypted_data_key LONG VARCHAR);
            CREATE TABLE his_config_info (id bigint, nid bigint, data_id varchar(255),
              group_id varchar(128), content CLOB, op_type char(10));
            CREATE TABLE users (username varchar(50), password varchar(500), enabled boolean);
            CREATE TABLE app_list (app_name varchar(128));
            INSERT INTO his_config_info VALUES (0, 1056789012345678901, 'big', 'G', 'old', 'I');
            INSERT INTO users VALUES ('ops', 'hidden', true), ('OPS', 'hidden', false);
            INSERT INTO app_list VALUES ('shop');
            INSERT INTO config_info (id, data_id, group_id, content, src_ip)
              VALUES (0, 'small', 'G', 'x ', '2001:db8:1234:5678:9abc:def0:1234:5678')
            """;

    private DerbyHomes() {}

    /** Makes a stopped home with the configs {@code small} and {@code big}. */
    public static Path create(Path home, String... more) throws SQLException {
        try (Connection derby = open(home);
                Statement statement = derby.createStatement()) {
            for (String sql : TABLES.split(";", -1)) {
                statement.execute(sql);
            }
            try (PreparedStatement insert =
                    derby.prepareStatement(
                            "INSERT INTO config_info (id, data_id, group_id, content)"
                                    + " VALUES (1056789012345678903, 'big', 'G', ?)")) {
                insert.setString(1, CONTENT);
                insert.execute();
            }
            for (String sql : more) {
                statement.execute(sql);
            }
        }
        stop(home);
        return home;
    }

    /** Boots the database, which then stays locked until {@link #stop}. */
    static Connection open(Path home) throws SQLException {
        System.setProperty("derby.stream.error.method", "java.io.OutputStream.nullOutputStream");
        System.setProperty("derby.system.durability", "test");
        return DriverManager.getConnection(url(home) + ";create=true", "nacos", "nacos");
    }

    static void stop(Path home) throws SQLException {
        try {
            DriverManager.getConnection(url(home) + ";shutdown=true").close();
        } catch (SQLException e) {
            if (!"08006".equals(e.getSQLState())) {
                throw e;
            }
        }
    }

    private static String url(Path home) {
        return "jdbc:derby:" + home.resolve("data/derby-data");
    }
}
