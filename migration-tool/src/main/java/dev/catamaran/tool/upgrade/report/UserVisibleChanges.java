package dev.catamaran.tool.upgrade.report;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.CheckText;
import dev.catamaran.tool.upgrade.watch.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The summary's lines on what a finished upgrade has changed for those who use Nacos. Pure. */
public final class UserVisibleChanges {

    private static final String CHANGED = "Changed:   ";
    private static final String ACCEPTED = "Accepted:  ";

    private UserVisibleChanges() {}

    /**
     * Describes an upgrade.
     *
     * @param events the job's timeline, which has the notes of its check
     * @param lacksOldApi whether an upgraded server was seen not to serve the v1 API
     */
    public static List<String> lines(JobSpec job, List<Event> events, boolean lacksOldApi) {
        List<String> lines = new ArrayList<>();
        if (gains(Trait.NACOS_3, job)) {
            lines.add(
                    CHANGED
                            + "the console has its own port, 8080 unless nacos.console.port is"
                            + " set.");
        }
        if (lacksOldApi && (gains(Trait.LACKS_V1_API, job) || gains(Trait.LACKS_ADAPTER, job))) {
            lines.add(CHANGED + "the v1 and v2 HTTP APIs are not served, so no SDK of 1.x works.");
        }
        if (!job.accepted().isEmpty()) {
            lines.add(ACCEPTED + String.join(", ", new TreeSet<>(job.accepted())) + ".");
        }
        events.stream()
                .filter(event -> event.kind() == Event.Kind.NOTE)
                .map(event -> event.text().split(CheckResult.ACCEPTED, 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> ACCEPTED + CheckText.shorten(parts[1]))
                .distinct()
                .forEach(lines::add);
        return lines;
    }

    public static boolean isLine(String line) {
        return line.startsWith(CHANGED) || line.startsWith(ACCEPTED);
    }

    private static boolean gains(Trait trait, JobSpec job) {
        return trait.test(job.to()) && !trait.test(job.from());
    }
}
