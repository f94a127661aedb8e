package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class OperatorEditsTest {
    private final OperatorEdits edits = new OperatorEdits("s", "a", "b");

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    @Test
    void editsInForceAreNotLost() {
        JsonNode list = json("{'hosts':[{'ip':'b','weight':7.0},{'ip':'c','weight':1.0}]}");
        JsonNode settings = json("{'protectThreshold':0.03125,'metadata':{'team':'a'}}");

        assertThat(edits.lostIn(list, settings)).isEmpty();
    }

    @Test
    void eachLostEditIsNamed() {
        JsonNode list = json("{'hosts':[{'ip':'a','enabled':true},{'ip':'b','weight':1.0}]}");
        JsonNode settings = json("{'protectThreshold':0.0,'metadata':{}}");

        assertThat(edits.lostIn(list, settings))
                .containsExactly(
                        "offline flag of a",
                        "weight of b",
                        "protect threshold of s",
                        "metadata of s");
    }
}
