package dev.catamaran.tool.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The journal on MySQL 8 with its default login, {@code caching_sha2_password}. */
@Tag("full")
class Mysql8JournalTest extends JournalContract {

    @TempDir static Path folder;

    private static DatabaseServer server;

    @BeforeAll
    static void start() throws Exception {
        server = DatabaseServer.mysql8(folder).orElse(null);
        assumeTrue(server != null, "MySQL 8 is not installed");
    }

    @AfterAll
    static void stop() {
        DatabaseServer.closeIfStarted(server);
    }

    /** A login that the server has cached needs neither TLS nor the server's key. */
    @BeforeEach
    void forgetCachedLogins() throws SQLException {
        server.execute("FLUSH PRIVILEGES");
    }

    @Override
    JournalPlace place() {
        return server.place();
    }

    private static JournalPlace place(String options) {
        String url = server.url() + "?" + options.replace("CA_FILE", folder + "/data/ca.pem");
        return JournalPlace.url(url, DatabaseServer.USER, DatabaseServer.PASSWORD).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "sslMode=PREFERRED, true",
        "sslMode=REQUIRED, true",
        "requireSSL=true, true",
        "useSSL=true&verifyServerCertificate=false, true",
        "sslMode=VERIFY_CA&serverSslCert=CA_FILE, true",
        "sslMode=trust, true",
        "characterEncoding=utf8&connectTimeout=9000&socketTimeout=30000&autoReconnect=true"
                + "&useUnicode=true&useSSL=false&allowPublicKeyRetrieval=true"
                + "&serverTimezone=GMT%2B8&zeroDateTimeBehavior=CONVERT_TO_NULL, false"
    })
    void takesUrlsWrittenForConnectorJ(String options, boolean encrypted) throws Exception {
        Journal.open(place(options)).close();
        try (Connection connection = place(options).connect();
                Statement statement = connection.createStatement();
                ResultSet cipher = statement.executeQuery("SHOW STATUS LIKE 'Ssl_cipher'")) {
            assertThat(cipher.next()).isTrue();
            assertThat(!cipher.getString(2).isEmpty()).isEqualTo(encrypted);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "useSSL=false, add allowPublicKeyRetrieval=true",
        "sslMode=VERIFY_CA, names its CA",
        "sslMode=VERIFY_IDENTITY&serverSslCert=CA_FILE, names its CA",
        "sslMode=REQUIRD, sslMode is not understood"
    })
    void namesTheOptionThatKeepsItOut(String options, String advice) {
        assertThatThrownBy(() -> Journal.open(place(options))).hasMessageContaining(advice);
    }

    @Test
    void waitsForASilentServerOnlyAsLongAsItsTimeout() throws Exception {
        try (Connection usual = place().connect();
                Connection hasty = place("socketTimeout=2000").connect();
                Statement statement = hasty.createStatement()) {
            assertThat(usual.getNetworkTimeout()).isEqualTo(15_000);
            assertThatThrownBy(() -> statement.execute("SELECT SLEEP(60)"))
                    .hasStackTraceContaining("timed out");
        }
    }

    @Test
    void sendsNoLocalFile() throws Exception {
        Path file = Files.writeString(folder.resolve("rows"), "1\n");
        server.execute("SET GLOBAL local_infile = ON; CREATE TABLE loaded (n INT)");
        String load = "LOAD DATA LOCAL INFILE '" + file + "' INTO TABLE loaded";
        try (Connection connection = place("allowLocalInfile=true").connect();
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute(load)).hasMessageContaining("disabled");
        }
    }
}
