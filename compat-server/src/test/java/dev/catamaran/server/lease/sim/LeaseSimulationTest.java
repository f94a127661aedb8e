package dev.catamaran.server.lease.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.catamaran.server.time.Steady;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** Replay one seed with {@code -Dcatamaran.sim.from=SEED -Dcatamaran.sim.seeds=1}. */
@Tag("full")
class LeaseSimulationTest {
    @TempDir Path homes;

    /** Periodic work logs what it throws and goes on, which must not hide a fault here. */
    private final ListAppender<ILoggingEvent> failures = new ListAppender<>();

    private final ch.qos.logback.classic.Logger steady =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Steady.class);

    static LongStream seeds() {
        long from = Long.getLong("catamaran.sim.from", 1);
        return LongStream.range(
                from,
                from
                        + Long.getLong(
                                "catamaran.sim.seeds",
                                Boolean.getBoolean("catamaran.full") ? 200 : 2));
    }

    @BeforeEach
    void listen() {
        failures.start();
        steady.addAppender(failures);
    }

    @AfterEach
    void nothingThrew() {
        steady.detachAppender(failures);
        assertThat(failures.list).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void membersKeepEveryLiveInstanceThroughFaults(long seed) {
        new LeaseSimulation(seed, homes).playFaults();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void membersKeepEveryLiveInstanceFromNacos1ToNacos2(long seed) {
        new LeaseSimulation(seed, homes).playUpgrade();
    }

    /** A slowly starting Nacos 2.x server expires it, and its client registers there as online. */
    @Test
    void anOfflineInstanceStaysOffWhenItRegistersAgainAtNacos2() {
        new LeaseSimulation(282, homes).playUpgrade();
    }

    @Test
    void findsMembersThatDoNotPassHeartbeatsOn() {
        LeaseSimulation simulation = new LeaseSimulation(1, homes);
        simulation.world.dropRenewals = true;

        assertThatThrownBy(simulation::playFaults).hasMessageContaining("is unhealthy");
    }
}
