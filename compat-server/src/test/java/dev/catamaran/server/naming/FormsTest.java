package dev.catamaran.server.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.records.Selector;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FormsTest {

    @Test
    void labelsOfASelectorAreThoseOfItsExpression() {
        assertThat(read("CONSUMER.label.a = PROVIDER.label.a & CONSUMER.label.b=PROVIDER.label.b"))
                .isInstanceOfSatisfying(
                        Selector.Label.class,
                        label -> assertThat(label.labels()).containsExactly("a", "b"));
        assertThatThrownBy(() -> read("CONSUMER.label.a = PROVIDER.label.b"))
                .hasMessageContaining("invalid expression");
    }

    @Test
    void takesTheInstancesOfALargeServiceButNoFloodOfValues() {
        String instance = "{\"ip\":\"a\",\"port\":1,\"clusterName\":\"c\",\"ephemeral\":true}";

        assertThat(Forms.objects("[" + (instance + ",").repeat(20_000) + "{}]", "instances"))
                .hasSize(20_001);
        assertThatThrownBy(() -> Forms.objects("[" + "{},".repeat(130_000) + "{}]", "instances"))
                .hasMessageContainingAll("'instances'", "too many values");
    }

    /** The Go SDK 1.x sends this for an instance without metadata. */
    @Test
    void theMetadataNullIsEmpty() {
        assertThat(new Params(Map.of("metadata", "null")::get, Optional.empty()).metadata())
                .isEmpty();
    }

    @Test
    void aNullValueIsNoMetadataButNamesAKeyToRemove() {
        Params params =
                new Params(Map.of("metadata", "{\"a\":null,\"b\":1}")::get, Optional.empty());

        assertThat(params.metadata()).isEqualTo(Map.of("b", "1"));
        assertThat(params.metadataKeys()).containsExactly("a", "b");
    }

    @Test
    void aSelectorNamesItsContextAfterTheSwitch() {
        Selector label = read("CONSUMER.label.a = PROVIDER.label.a");

        assertThat(Forms.selector(label, Generation.V1).has("contextType")).isFalse();
        assertThat(Forms.selector(label, Generation.V2).path("contextType").asString())
                .isEqualTo("CMDB");
        assertThat(Forms.selector(new Selector.None(), Generation.V2))
                .hasToString("{\"type\":\"none\",\"contextType\":\"NONE\"}");
    }

    private static Selector read(String expression) {
        return Forms.readSelector(
                "{\"type\":\"label\",\"expression\":\"%s\"}".formatted(expression));
    }
}
