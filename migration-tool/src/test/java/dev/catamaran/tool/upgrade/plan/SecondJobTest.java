package dev.catamaran.tool.upgrade.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.file.Way;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecondJobTest {
    @ParameterizedTest
    @CsvSource({
        "STAGED, , 1.4.1, false",
        "STAGED, '', 2.5.1, false",
        "STAGED, , 2.5.1, true",
        "ROLLING, , 2.0.3, false",
        "ROLLING, 2.5.1, 2.5.1, false",
        "ROLLING, 3.0.3, '', true",
        "STAGED, , '', false"
    })
    void itIsDueOnlyOnceTheFirstJobHasEnded(
            Way way, String unfinished, String running, boolean due) {
        NodeState node =
                new NodeState(
                        "a",
                        Software.UNKNOWN,
                        running,
                        List.of(),
                        Map.of(),
                        Map.of(),
                        Optional.empty());
        assertThat(
                        SecondJob.isDue(
                                way,
                                Optional.ofNullable(unfinished),
                                new ClusterState(List.of(node))))
                .isEqualTo(due);
    }

    @ParameterizedTest
    @CsvSource({"3.1.2,", "2.5.5, no-way", "3.2.0, untested-target", "3.3.0, no-way"})
    void itsTargetIsJudgedBeforeTheFirstJob(String target, String finding) {
        assertThat(SecondJob.obstacle("2.5.1", target, Set.of()).map(Finding::check))
                .isEqualTo(Optional.ofNullable(finding));
    }
}
