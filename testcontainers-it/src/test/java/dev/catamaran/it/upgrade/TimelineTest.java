package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Violation;
import dev.catamaran.it.server.NacosClient;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineTest {
    private final Timeline timeline = new Timeline();

    private List<Violation> whenACrashedInstanceIsListedAfter50Seconds() {
        timeline.recordLists();
        timeline.registered("orders", "127.0.0.2", Observation.HTTP, new Span(0, 0));
        timeline.ended("127.0.0.2", Ending.CRASHED, new Span(10_000, 10_000));
        timeline.answered("a", "JRAFT", 60_000);
        timeline.listed(
                "a",
                "orders",
                new Span(60_000, 60_000),
                List.of(new NacosClient.Instance("127.0.0.2:8080", true, true)));
        return new EphemeralJudge(timeline.recording()).violations();
    }

    @Test
    void undisturbedMembersMustExpireAnInstanceInTime() {
        assertThat(whenACrashedInstanceIsListedAfter50Seconds())
                .extracting(Violation::rule)
                .containsExactly(Violation.Rule.STALE);
    }

    @Test
    void aGapInAServersAnswersIsAStepThatExtendsTheDeadline() {
        timeline.answered("b", Observation.NACOS, 15_000);
        timeline.silent("b", 16_000);
        timeline.answered("b", "LEGACY", 20_000);
        timeline.clusterSeen(true, false, 21_000);
        assertThat(whenACrashedInstanceIsListedAfter50Seconds()).isEmpty();
    }
}
