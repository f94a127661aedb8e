package dev.catamaran.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.ServiceKey;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantsTest {

    @ParameterizedTest
    @CsvSource({
        ":*:*, r, public, READ, true",
        "public:*:*, r, public, READ, true",
        ":*:*, r, public, WRITE, false",
        ":*:*, w, public, READ, false",
        ":*:*, rw, public, WRITE, true",
        ":*:*, rw, dev, READ, false",
        "dev:*:*, rw, dev, WRITE, true",
        "dev:*:*, rw, dev2, WRITE, false",
        "dev:G:naming/ord*, r, dev, READ, true",
        "dev:G:naming/other, r, dev, READ, false",
        "dev:G:config/*, r, dev, READ, false",
        "dev:(:*, r, dev, READ, false"
    })
    void decidesAsNacosDoes(
            String resource, String letters, String namespace, Action action, boolean allowed) {
        Grants grants =
                new Grants(
                        new Grants.Tables(
                                List.of(
                                        new Grants.Role("ann", "team"),
                                        new Grants.Role("root", "ROLE_ADMIN")),
                                List.of(new Grants.Permission("team", resource, letters))));
        ServiceKey service = new ServiceKey(namespace, "G", "orders");

        assertThat(grants.allows("ann", service, action)).isEqualTo(allowed);
        assertThat(grants.allows("root", service, action)).isTrue();
        assertThat(grants.allows("nobody", service, action)).isFalse();
    }
}
