package dev.catamaran.tool.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MysqlUrlTest {

    @ParameterizedTest
    @CsvSource({
        "mysql, '', trust disable",
        "mysql, useSSL=true&verifyServerCertificate=false, trust disable",
        "mysql, a=b&amp;usessl=FALSE, disable",
        "mysql, requireSSL=true, trust",
        "mysql, useSSL=true&verifyServerCertificate=true, verify-ca",
        "mysql, useSSL=false&sslMode=VERIFY_IDENTITY, verify-full",
        "mysql, sslMode=verify-ca, verify-ca",
        "mariadb, '', trust disable",
        "mariadb, useSSL=true, verify-full",
        "mariadb, useSSL=true&trustServerCertificate=true, trust"
    })
    void tlsIsWhatTheUrlsOwnDriverWouldUse(String driver, String options, String modes) {
        MysqlUrl url = MysqlUrl.parse("jdbc:" + driver + "://[::1]:3306/nacos?" + options);

        assertThat(url.sslModes()).containsExactly(modes.split(" "));
        assertThat(url.place()).isEqualTo("[::1]:3306/nacos");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:mysql://u:hidden@h/db",
                "jdbc:mysql://h?password=hidden",
                "mysql://h/db?password=hidden",
                "jdbc:mysql://h/db?sslMode=hidden"
            })
    void aRefusalNeverShowsTheUrl(String url) {
        assertThatThrownBy(() -> MysqlUrl.parse(url))
                .hasMessageContaining("is not understood")
                .hasMessageNotContaining("hidden");
    }
}
