package dev.catamaran.tool.upgrade.job;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.plan.Held;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The copy of a job's progress that the platform keeps, from which a driver without the journal
 * continues. It is saved before each command, so it is a state in which a kill could have left the
 * journal too.
 */
public record SharedProgress(String job, JobProgress progress) {

    /** Leaves out what refers to the job's folder, and the holds that the servers show. */
    static SharedProgress of(String job, JobProgress all) {
        List<StepResult> done =
                all.done().stream()
                        .map(
                                one ->
                                        new StepResult(
                                                one.step(),
                                                one.node(),
                                                one.beganMs(),
                                                one.endedMs(),
                                                "done by job " + job))
                        .toList();
        JobProgress shared =
                new JobProgress(
                        all.spec(),
                        all.rollback(),
                        all.steps(),
                        done,
                        all.marks(),
                        List.copyOf(all.holds(Held.TokenLifetime.class)),
                        List.of());
        return new SharedProgress(
                job,
                shared.withMarks(
                        marks -> {
                            Stream.of(Mark.BASELINE, Mark.EXPOSURES, Mark.NOTES, Mark.ACTION)
                                    .forEach(mark -> marks.remove(mark.key()));
                            marks.keySet()
                                    .removeIf(
                                            key -> key.startsWith(CommandName.PACK_RECORDS.key()));
                        }));
    }

    public static SharedProgress parse(String json, int servers) throws IOException {
        try {
            JsonNode tree = JsonMapper.shared().readTree(json);
            return new SharedProgress(
                    tree.required("job").asString(),
                    EarlierJournal.read(tree.required("progress"), servers));
        } catch (JacksonException e) {
            throw new IOException("it is damaged, or was written by a later Catamaran", e);
        }
    }

    String json() {
        return JsonMapper.shared().writeValueAsString(this);
    }
}
