package dev.catamaran.tool.rehearse.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.model.Refusal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoopbackSettingsTest {

    private static final String SECRET = "nacos.core.auth.default.token.secret.key";

    @TempDir Path home;

    @Test
    void keepsLoginsAndLimitsAndNothingThatCallsOut() throws Exception {
        LoopbackSettings settings =
                read(
                        """
                        nacos.core.auth.enabled=false
                        nacos.core.auth.enable.userAgentAuthWhite=true
                        nacos.core.auth.server.identity.key=
                        nacos.core.auth.default.token.secret.key=Production-Secret==
                        server.tomcat.max-http-post-size=10MB
                        management.endpoints.web.exposure.include=*
                        db.url.0=jdbc:mysql://production/nacos?serverTimezone=Asia/Shanghai
                        db.pool.config.jdbcUrl=jdbc:mysql://production/nacos
                        nacos.member.list=production:8848
                        address.server.domain=production
                        nacos.core.auth.system.type=ldap
                        nacos.core.auth.ldap.url=ldap://production
                        server.tomcat.accesslog.directory=/production
                        management.metrics.export.elastic.enabled=true
                        management.metrics.export.prometheus.pushgateway.base-url=http://production
                        """,
                        """
                        JAVA_OPT="${JAVA_OPT} -Dnacos.core.auth.enabled=true -Dnacos.home=${BASE_DIR}"
                        # JAVA_OPT="${JAVA_OPT} -Dnacos.core.auth.enabled=false"
                        """);

        assertThat(settings.logins()).isTrue();
        assertThat(settings.timeZone()).contains(ZoneId.of("Asia/Shanghai"));
        assertThat(settings.entries())
                .containsEntry("nacos.core.auth.enabled", "true")
                .containsEntry("nacos.core.auth.enable.userAgentAuthWhite", "true")
                .containsEntry("nacos.core.auth.server.identity.key", "")
                .containsEntry("nacos.core.auth.system.type", "nacos")
                .containsEntry("server.tomcat.max-http-post-size", "10MB")
                .containsEntry("management.endpoints.web.exposure.include", "*")
                .containsEntry("management.metrics.export.elastic.enabled", "false");
        assertThat(settings.entries().toString()).doesNotContainIgnoringCase("production");
        assertThat(settings.entries().get(SECRET)).matches("[a-z]{10}-[a-z]{6}==");
    }

    @Test
    void refusesALoginSwitchThatItCannotRead() {
        assertThatThrownBy(() -> read("server.port=8848", "java -Dnacos.core.auth.enabled=$LOGINS"))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("LOGINS");
    }

    private LoopbackSettings read(String properties, String script) throws Exception {
        Files.writeString(
                Files.createDirectory(home.resolve("conf")).resolve("application.properties"),
                properties);
        Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("startup.sh"), script);
        return LoopbackSettings.read(home, Map.of());
    }
}
