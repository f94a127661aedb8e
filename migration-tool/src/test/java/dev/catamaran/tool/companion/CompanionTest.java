package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompanionTest {

    private static final String SECRET = "nacos.core.auth.plugin.nacos.token.secret.key";
    private static final String BASE64 = "hidden0123456789012345678901234567890123456789012";
    private static final String HOME =
            """
            db.url.0=jdbc:mysql://127.0.0.1:1/nacos?password=hidden
            db.user=nacos
            db.password=hidden
            nacos.core.auth.enabled=true
            nacos.core.auth.server.identity.key=who
            nacos.core.auth.server.identity.value=hidden
            nacos.core.auth.default.token.secret.key=%s
            """
                    .formatted(BASE64);

    @TempDir Path folder;

    @Test
    void copiesTheMembersSettingsOverTheDistributions() throws Exception {
        Map<String, String> settings =
                settings(
                        """
                        server.servlet.contextPath=/registry/
                        nacos.config.retention.days=${DAYS:365}
                        nacos.core.auth.default.token.expire.seconds=60
                        nacos.core.auth.ldap.url=ldap://127.0.0.1:389
                        nacos.naming.data.warmup=true
                        """);

        assertThat(settings)
                .containsEntry("base.key", "kept")
                .containsEntry("server.servlet.contextPath", "/registry")
                .containsEntry("nacos.config.retention.days", "365")
                .containsEntry("nacos.core.auth.plugin.nacos.token.expire.seconds", "60")
                .containsEntry("nacos.core.auth.ldap.url", "ldap://127.0.0.1:389")
                .containsEntry("nacos.core.auth.enabled", "true")
                .containsEntry("nacos.core.auth.server.identity.key", "who")
                .containsEntry("spring.sql.init.platform", "mysql")
                .containsEntry("db.user.0", "nacos")
                .containsEntry(SECRET, BASE64)
                .doesNotContainKeys("db.url.1", "nacos.member.list", "nacos.naming.data.warmup");
    }

    @Test
    void encodesARawSecret() throws Exception {
        String raw = "a raw secret, longer than 32 bytes!";

        String written = settings("nacos.core.auth.default.token.secret.key=" + raw).get(SECRET);

        assertThat(new String(Base64.getDecoder().decode(written), UTF_8)).isEqualTo(raw);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2.2.3 | | | from 2.3 to 2.5",
                "3.0.1 | | | from 2.3 to 2.5",
                "none | | | is not a Nacos server",
                "2.5.1 | db.url.0= | | embedded Derby",
                "2.5.1 | spring.datasource.platform=derby | | catamaran schema import-derby",
                "2.5.1 | spring.datasource.platform=postgresql | | only the schema of mysql",
                "2.5.1 | db.num=2 | | db.url.1 is not set",
                "2.5.1 | db.user=${NOT_SET} | | NOT_SET",
                "2.5.1 | db.url.0=jdbc:mysql://u:hidden@h/db | | is not understood",
                "2.5.1 | nacos.core.auth.system.type=oidc | | is oidc",
                "2.5.1 | nacos.core.auth.enabled=true # on | | neither true nor false",
                "2.5.1 | nacos.core.auth.enabled=\"true\" | | neither true nor false",
                "2.5.1 | nacos.core.auth.default.token.secret.key=hidden | | 32 bytes",
                "2.5.1 | " + SECRET + "=other" + BASE64 + " | | differ",
                "2.5.1 | | 127.0.0.1:8857 | is in the member list",
                "2.5.1 | | 127.0.0.1:8849 | Choose another port",
                "2.5.1 | | | 127.0.0.1:1/nacos: the database cannot be read as user nacos"
            })
    void refusesWithoutWritingOrShowingASecret(
            String version, String setting, String address, String reason) throws Exception {
        Companion.Request request =
                new Companion.Request(
                        CompanionFiles.distribution(folder, version),
                        CompanionFiles.home(folder, HOME + (setting == null ? "" : setting)),
                        Optional.empty(),
                        Optional.ofNullable(address).flatMap(Member::parse),
                        List.of(),
                        "java",
                        false);

        assertThatThrownBy(() -> Companion.prepare(request, Map.of()))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("hidden");
        assertThat(folder.resolve("member-companion")).doesNotExist();
    }

    @Test
    void writesIntoNoFolderOfAnotherServer() throws Exception {
        Path nacos = CompanionFiles.distribution(folder, "2.5.1").toRealPath();
        Path link = Files.createSymbolicLink(folder.resolve("link"), nacos);
        Path other = CompanionFiles.withSettings(folder.resolve("other"), "server.port=1");

        assertThatThrownBy(() -> CompanionHome.at(link.resolve("new"), List.of(nacos)))
                .hasMessageContaining("is only read");
        assertThatThrownBy(() -> CompanionHome.at(other, List.of(nacos)))
                .hasMessageContaining("new or empty folder");
    }

    private static Map<String, String> settings(String more) throws Refusal {
        NacosProperties member =
                new NacosProperties(
                        NacosProperties.parse((HOME + more).getBytes(UTF_8)), Map.of(), Map.of());
        return new CompanionSettings(new DatabaseSettings(member, false), "home")
                .forCompanion(
                        Map.of(
                                "base.key",
                                "kept",
                                "db.url.1",
                                "other",
                                "nacos.member.list",
                                "other"));
    }
}
