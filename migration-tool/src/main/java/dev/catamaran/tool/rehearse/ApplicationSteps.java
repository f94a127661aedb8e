package dev.catamaran.tool.rehearse;

import dev.catamaran.tool.rehearse.applications.ApplicationReport;
import dev.catamaran.tool.rehearse.applications.Applications;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The steps that start and judge the applications. A plan need not have them. */
final class ApplicationSteps implements AutoCloseable {

    private static final long FIRST_LISTS_LIMIT_MS = 30_000;

    /** Above the longest deadline, that of an instance frozen behind a silent member. */
    private static final long VERDICT_LIMIT_MS = 300_000;

    private final List<String> members;
    private final Poller waiting;
    private final Observations seen;
    private @Nullable Applications applications;

    ApplicationSteps(List<String> members, Poller waiting, Observations seen) {
        this.members = members;
        this.waiting = waiting;
        this.seen = seen;
    }

    String start() throws StepFailed {
        try {
            Applications started = new Applications(members, seen::nowMs);
            applications = started;
            started.start();
            waiting.until(
                    "a first list at every consumer",
                    FIRST_LISTS_LIMIT_MS,
                    started::consumerWithoutList);
            return report().instances() + " ephemeral instances registered";
        } catch (IOException e) {
            throw new StepFailed(String.valueOf(e.getMessage()));
        }
    }

    /** See {@link Applications#windDown}. */
    void windDown() {
        if (applications != null) {
            applications.windDown();
        }
    }

    String judge() throws StepFailed {
        Applications running = applications;
        if (running == null) {
            throw new StepFailed("the plan has not started the applications");
        }
        running.endReplacements();
        waiting.until(
                "a verdict on every ephemeral instance",
                VERDICT_LIMIT_MS,
                () -> running.undecided(seen.outages()));
        Optional<String> failure = running.failure();
        if (failure.isPresent()) {
            throw new StepFailed(failure.get());
        }
        ApplicationReport report = report();
        return "%d ephemeral instances judged: %d missed, %d stale"
                .formatted(report.instances(), report.missed(), report.stale());
    }

    ApplicationReport report() {
        return applications == null ? ApplicationReport.NONE : applications.report(seen.outages());
    }

    @Override
    public void close() {
        if (applications != null) {
            applications.close();
        }
    }
}
