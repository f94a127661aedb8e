package dev.catamaran.server.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionView.Knowledge;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

class RecordProblemsTest {

    @ParameterizedTest
    @EnumSource(names = {"APPLIED", "UNCONFIRMED"})
    void damageInAJRaftGroupIsListedWhateverIsKnownOfThePhase(Knowledge knowledge) {
        MemoryStack jraft = new MemoryStack(Stack.JRAFT);
        jraft.logDamage(List.of(new Loss("record-unreadable", "g index 7", "", "", "", false)));
        RecordProblems problems =
                new RecordProblems(
                        Map.of(Stack.LEGACY, new MemoryStack(Stack.LEGACY), Stack.JRAFT, jraft));

        JsonNode json =
                problems.json(
                        new TransitionView(UpgradeState.START, StackPosition.NONE, knowledge),
                        MissingNode.getInstance());

        assertThat(json.path("count").asInt()).isEqualTo(1);
        assertThat(json.at("/records/0/record").asString()).isEqualTo("g index 7");
    }
}
