package dev.catamaran.tool.upgrade.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetNeedsTest {
    private static TargetNeeds needs(String from, String to, String... plugins) {
        return new TargetNeeds(
                !Trait.LACKS_V1_API.test(from),
                NacosReleases.version(to),
                List.of(plugins),
                "plugins");
    }

    @Test
    void clientsThatCannotBeListedBlockOnlyWhereRoutesGo() {
        assertThat(
                        needs("3.1.1", "3.2.2")
                                .ofClients(Optional.empty(), Optional.empty(), false)
                                .findings())
                .extracting(Finding::check)
                .containsExactly("clients-cut-off");
        assertThat(
                        needs("3.1.1", "3.2.2")
                                .ofClients(Optional.of(List.of()), Optional.empty(), false)
                                .findings())
                .isEmpty();
        assertThat(
                        needs("2.5.2", "3.1.1")
                                .ofClients(Optional.empty(), Optional.empty(), false)
                                .findings())
                .isEmpty();
        assertThat(
                        needs("3.2.2", "3.2.4")
                                .ofClients(Optional.empty(), Optional.empty(), false)
                                .findings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2.5.2, 3.2.4, other.jar, false, 1",
        "2.5.2, 3.2.4, other.jar, true, 0",
        "2.5.2, 3.2.4, nacos-api-legacy-adapter-3.2.0.jar, false, 0",
        "2.5.2, 3.1.1, other.jar, false, 0",
        "3.2.2, 3.2.4, other.jar, false, 0"
    })
    void unseenScriptsBlockOnlyWhereTheyWouldBeCutOffForGood(
            String from, String to, String jar, boolean hasRollback, int findings) {
        assertThat(
                        needs(from, to, "plugins/" + jar)
                                .ofClients(
                                        Optional.of(List.of()), Optional.of("no log"), hasRollback)
                                .findings())
                .hasSize(findings);
    }

    @Test
    void ldapNeedsItsLibraryFrom322On() {
        Extensions ldap = new Extensions(Optional.empty(), true, List.of(), false);
        assertThat(needs("2.5.2", "3.2.2").ofLdap(ldap)).isPresent();
        assertThat(needs("2.5.2", "3.2.2", "plugins/spring-ldap-core-3.2.4.jar").ofLdap(ldap))
                .isEmpty();
        assertThat(needs("2.5.2", "3.1.1").ofLdap(ldap)).isEmpty();
        assertThat(needs("2.5.2", "3.2.2").ofLdap(Extensions.NONE)).isEmpty();
    }

    @Test
    void theAdapterNeitherFits33NorServesItsClients() {
        TargetNeeds needs = needs("2.5.5", "3.3.2", "plugins/nacos-api-legacy-adapter-3.2.0.jar");

        assertThat(needs.ofAdapter()).isPresent();
        assertThat(needs.ofClients(Optional.empty(), Optional.empty(), true).findings())
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .contains("no further than 3.2.4");
        assertThat(
                        needs("2.5.5", "3.2.4", "plugins/nacos-api-legacy-adapter-3.2.0.jar")
                                .ofAdapter())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "nacos-postgresql-datasource-plugin-ext-1.0.0-SNAPSHOT.jar,"
                + " nacos-datasource-plugin-postgresql-3.2.2.jar, true",
        "nacos-dm-datasource-plugin-ext-1.0.0.jar, nacos-datasource-plugin-postgresql-3.2.2.jar,"
                + " false",
        "mysql-connector-java-8.0.28.jar, mysql-connector-j-8.2.0.jar, true",
        "postgresql-42.2.19.jar, nacos-datasource-plugin-postgresql-3.2.2.jar, false"
    })
    void twoBuildsOfAPluginAreToldByTheirNames(String old, String later, boolean same) {
        assertThat(Plugins.contains(List.of("plugins/" + later), "plugins/" + old)).isEqualTo(same);
    }
}
