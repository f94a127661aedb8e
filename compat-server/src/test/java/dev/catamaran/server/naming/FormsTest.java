package dev.catamaran.server.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.records.Selector;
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

    private static Selector read(String expression) {
        return Forms.readSelector(
                "{\"type\":\"label\",\"expression\":\"%s\"}".formatted(expression));
    }
}
