package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.Recordings.at;
import static dev.catamaran.it.upgrade.Recordings.list;
import static dev.catamaran.it.upgrade.Recordings.ms;
import static dev.catamaran.it.upgrade.Recordings.registered;
import static dev.catamaran.it.upgrade.Recordings.running;
import static dev.catamaran.it.upgrade.Recordings.span;
import static dev.catamaran.it.upgrade.Recordings.stopped;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Lifetime.Holder;
import dev.catamaran.history.instances.Lifetime.Route;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.upgrade.PersistentJudge.Cause;
import dev.catamaran.it.upgrade.PersistentJudge.Loss;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PersistentJudgeTest {

    private final Recorder recorder = new Recorder();

    @BeforeEach
    void aNacosServerStopsAndAMemberStarts() {
        recorder.put(stopped(Role.NACOS_1, 100));
        recorder.put(running(Role.CATAMARAN, 102));
        recorder.addQuiet(span(50, 60));
        recorder.addQuiet(span(200, 210));
    }

    private void write(double second, boolean atNacos1) {
        recorder.add(registered("a", Holder.PERSISTENT, second).routed(new Route(atNacos1, false)));
    }

    private List<Cause> causes() {
        return new PersistentJudge(recorder.snapshot(List.of()))
                .losses().stream().map(Loss::cause).toList();
    }

    @Test
    void anUnhealthyInstanceIsNotLost() {
        write(150, true);
        recorder.add(list(Role.CATAMARAN, at(209), "a!"));

        assertThat(causes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "99, true, NACOS_STOPPING",
        "120, true, NACOS_STOPPING",
        "120, false, CATAMARAN",
        "97, true, CATAMARAN",
        "122, true, CATAMARAN"
    })
    void onlyWhatNacosAcknowledgedNearAStopIsItsLoss(double second, boolean atNacos1, Cause cause) {
        write(second, atNacos1);
        recorder.add(list(Role.NACOS_1, at(209)));
        recorder.add(list(Role.CATAMARAN, at(209)));

        assertThat(causes()).containsExactly(cause);
    }

    @Test
    void whatAMemberOnceShowedCountsAgainstCatamaran() {
        write(110, true);
        recorder.add(list(Role.CATAMARAN, at(111), "a"));
        recorder.add(list(Role.CATAMARAN, at(209)));

        assertThat(causes()).containsExactly(Cause.CATAMARAN);
    }

    @Test
    void aLossBeforeTheFirstMemberStaysWithNacos() {
        write(10, true);
        recorder.add(list(Role.NACOS_1, at(59)));
        recorder.add(list(Role.CATAMARAN, at(209)));

        assertThat(causes()).containsExactly(Cause.NACOS_ALONE);
    }

    @Test
    void aGapInOneCopyOfNacosCountsAgainstCatamaranOnceItSpreads() {
        write(150, true);
        recorder.add(list(Role.NACOS_1, at(209)));
        recorder.add(list(Role.CATAMARAN, at(209), "a"));
        assertThat(causes()).containsExactly(Cause.NACOS_COPY);

        recorder.addQuiet(span(300, 310));
        recorder.add(list(Role.NACOS_2, at(309)));
        assertThat(causes()).containsExactly(Cause.CATAMARAN);
    }

    @Test
    void anUndoneDeregistrationIsALossAndOneInDoubtIsNot() {
        write(150, false);
        recorder.add(list(Role.CATAMARAN, at(209), "a"));
        recorder.update(
                "a", one -> one.ended(Ending.DEREGISTERED, new Span(ms(160), Recording.NEVER)));
        assertThat(causes()).isEmpty();

        recorder.update("a", one -> one.ended(Ending.DEREGISTERED, at(160)));
        assertThat(causes()).containsExactly(Cause.CATAMARAN);
    }
}
