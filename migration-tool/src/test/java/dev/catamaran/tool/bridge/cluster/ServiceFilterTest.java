package dev.catamaran.tool.bridge.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.model.config.ConfigKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceFilterTest {

    @Test
    void onlyTheStarIsSpecialAndExceptWins() {
        ServiceFilter filter =
                new ServiceFilter(
                        List.of("prod", "public/*/com.shop:*"), List.of("prod/*/batch-*"));

        assertThat(filter.includes(ServiceKey.of("prod", "any", "a/b"))).isTrue();
        assertThat(filter.includes(ServiceKey.of("prod", "any", "batch-1"))).isFalse();
        assertThat(filter.includes(ServiceKey.of("", "", "com.shop:1.0"))).isTrue();
        assertThat(filter.includes(ServiceKey.of("", "", "comXshop:1.0"))).isFalse();
        assertThat(filter.includes(new ConfigKey("", "g", "com.shop:yaml"))).isTrue();
        assertThat(filter.includesNamespace("test")).isFalse();
        assertThat(filter.namedNamespaces()).containsExactly("prod", "public");
    }

    @Test
    void namesThePatternsThatMatchNothing() {
        ServiceFilter filter = new ServiceFilter(List.of("prod", "prdo", "public/g"), List.of());

        assertThat(
                        filter.unmatched(
                                List.of(ServiceKey.of("prod", "", "a")),
                                List.of(new ConfigKey("", "g", "b"))))
                .containsExactly("prdo/*/*");
        assertThat(new ServiceFilter(List.of(), List.of()).unmatched(List.of(), List.of()))
                .isEmpty();
    }

    @Test
    void theBridgesOwnServiceIsNeverSelected() {
        assertThat(new ServiceFilter(List.of(), List.of()).includes(BridgeRegistration.SERVICE))
                .isFalse();
    }
}
