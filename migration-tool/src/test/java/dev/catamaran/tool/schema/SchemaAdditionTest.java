package dev.catamaran.tool.schema;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaAdditionTest {
    static final String FILE =
            """
            /* a later release; it's made up */
            CREATE TABLE `users` ( -- known, but for one column
              `username` varchar(50) NOT NULL PRIMARY KEY COMMENT '名字; it''s (a name',
              `score` decimal(5,2) NOT NULL,
              UNIQUE KEY `u` (`username`, `score`)
            ) COMMENT='users';
            create table if not exists later (id int, mark char(3) DEFAULT '#;');
            DROP TABLE users;
            """;

    @Test
    void onlyUnknownTablesAndColumnsAreAdded() {
        assertThat(SchemaAddition.in(FILE.replace("\n", "\r\n")))
                .extracting(SchemaAddition::ddl)
                .containsExactly(
                        "ALTER TABLE users ADD COLUMN `score` decimal(5,2)",
                        "create table if not exists later (id int, mark char(3) DEFAULT '#;')");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "DROP TABLE users",
                "CREATE TABLE a (b int); DROP TABLE users",
                "ALTER TABLE users ADD COLUMN a int, DROP COLUMN password"
            })
    void nothingElseIsTaken(String sql) {
        assertThat(SchemaAddition.parse(sql)).isEmpty();
    }
}
