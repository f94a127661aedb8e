package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.report.UpgradeReport;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The summary of a run that is interrupted at any change agrees with the servers' state. */
class InterruptTest {

    @ParameterizedTest
    @EnumSource(names = {"SINGLE", "OFFLINE"})
    void atEveryChangeOfAnOutage(SimulatedJob job) {
        interruptAtEveryChange(job);
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource(
            names = {
                "SINGLE_ROLLBACK",
                "OFFLINE_ROLLBACK",
                "ROLLING",
                "ROLLING_ROLLBACK",
                "RESTART",
                "STAGED"
            })
    void atEveryChangeOfTheOtherJobs(SimulatedJob job) {
        interruptAtEveryChange(job);
    }

    @Test
    void aServerThatHasEndedByItselfMustBeStartedByHand() {
        Simulation run = SimulatedJob.SINGLE.prepare();
        run.until = Optional.of("backup");
        run.upgrade();
        run.cluster.leader.process = Software.NONE;
        run.until = Optional.empty();

        UpgradeReport report = report(run, run.upgrade());

        assertThat(report.commands().alert(1).orElseThrow())
                .startsWith("Nacos is down")
                .contains("Start it as you usually do");
        assertThat(report.summary()).contains("Outage:    no server answers now.");
    }

    private static void interruptAtEveryChange(SimulatedJob job) {
        int interrupts = 0;
        for (int change = 0; ; change++) {
            Simulation run = job.prepare();
            Result result = interrupt(job, run, change);
            if (result.outcome() != Outcome.INTERRUPTED) {
                assertThat(result.progress().current()).as(result.message()).isEmpty();
                break;
            }
            interrupts++;
            judge(run, result, "%s at change %d".formatted(job, change));

            Result resumed = job.run(run);
            assertThat(resumed.progress().current())
                    .as("%s after change %d: %s", job, change, resumed.message())
                    .isEmpty();
        }
        assertThat(interrupts).isGreaterThan(10);
    }

    /** The HTTP client ends a call in this way once its thread is interrupted. */
    private static Result interrupt(SimulatedJob job, Simulation run, int change) {
        AtomicInteger left = new AtomicInteger(change);
        run.cluster.hook =
                what -> {
                    if (!what.equals("pause") && left.getAndDecrement() == 0) {
                        Thread.currentThread().interrupt();
                        throw new CancellationException();
                    }
                };
        try {
            return job.run(run);
        } finally {
            Thread.interrupted();
            run.cluster.hook = what -> {};
        }
    }

    private static void judge(Simulation run, Result result, String which) {
        List<String> down =
                run.cluster.machines.stream()
                        .filter(machine -> !run.cluster.answers(machine))
                        .map(machine -> machine.address)
                        .toList();
        UpgradeReport report = report(run, result);
        int servers = run.cluster.machines.size();
        String summary = String.join("\n", report.summary());

        assertThat(result.message()).as(which).doesNotContain("null", "Exception");
        assertThat(result.down()).as(which).isEqualTo(down);
        assertThat(report.commands().alert(servers).isPresent())
                .as(which)
                .isEqualTo(!down.isEmpty());
        report.commands()
                .alert(servers)
                .ifPresent(
                        alert ->
                                assertThat(alert)
                                        .as(which)
                                        .contains(down)
                                        .contains("To bring it back"));
        if (down.size() == servers) {
            assertThat(summary).as(which).contains("none does now");
        } else if (down.isEmpty() && run.observer().state().unready(Step.ANY).isEmpty()) {
            assertThat(summary).as(which).doesNotContain("none does now", "no server answers now");
        }
        if (result.progress().current().isPresent()) {
            assertThat(report.commands().lines())
                    .as(which)
                    .anyMatch(line -> line.startsWith("Go on:"));
        }
    }

    private static UpgradeReport report(Simulation run, Result result) {
        return new UpgradeReport(
                "job",
                run.observer().addresses(),
                result,
                run.timeline,
                List.of(),
                List.of(),
                "upgrade.yaml");
    }
}
