package dev.catamaran.tool.migrate;

import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.Step;
import dev.catamaran.tool.live.ServerAddress;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * What earlier migrations left at a target. Nacos keeps no time with its records, so only this
 * tells an instance that is new at the source from one that was deregistered at the target.
 */
final class CopyHistory {

    private static final int MAX_JOBS = 1_000;

    private CopyHistory() {}

    /**
     * The digest that each service had when it was last carried, by the text of its key.
     *
     * @param members the servers of the target's cluster, any of which an earlier job may have
     *     named
     */
    static Map<String, String> of(Journal journal, ServerAddress target, Set<String> members)
            throws IOException {
        Map<String, String> digests = new HashMap<>();
        for (Job job : journal.jobs(Set.of(), MAX_JOBS)) {
            boolean sameTarget =
                    job.verb().equals("migrate")
                            && ServerAddress.parse(job.arguments().getOrDefault("to", ""))
                                    .filter(
                                            to ->
                                                    to.equals(target)
                                                            || members.contains(
                                                                    to.root()
                                                                            .replaceFirst(
                                                                                    ".*://", "")))
                                    .isPresent();
            if (sameTarget) {
                for (Step step : journal.steps(job.id())) {
                    if (step.state() == Step.State.DONE) {
                        digests.putIfAbsent(step.subject(), step.digest());
                    }
                }
            }
        }
        return digests;
    }
}
