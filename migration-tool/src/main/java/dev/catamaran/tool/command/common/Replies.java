package dev.catamaran.tool.command.common;

import dev.catamaran.tool.model.Finding;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** How the verbs that check homes answer: text for people, one JSON object for scripts. */
public final class Replies {

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean json;
    private Optional<Recorder> job = Optional.empty();

    /** A job that records the answer in the journal. */
    public interface Recorder {

        /** Its id, once it is in the journal. */
        Optional<String> id();

        /** How to go on with it, once it has begun. */
        Optional<String> resume();

        /**
         * Ends the job, if it has begun.
         *
         * @param isDone whether all was done; what was begun and then refused can be resumed
         * @param outcome how it ended, in words
         * @return what could not be written into the journal
         */
        List<Finding> finish(boolean isDone, String outcome);
    }

    public Replies(CommandSpec spec, boolean json) {
        this.out = spec.commandLine().getOut();
        this.err = spec.commandLine().getErr();
        this.json = json;
    }

    /** The answer will be the end of this job. */
    public void recordedBy(Recorder recorder) {
        job = Optional.of(recorder);
    }

    /** How to go on with the job of this verb, once it has begun. */
    public Optional<String> resume() {
        return job.flatMap(Recorder::resume);
    }

    /** Where people are told what scripts do not read. */
    public PrintWriter err() {
        return err;
    }

    /** A line about work that goes on; scripts do not get it. */
    public void progress(String line) {
        if (!json) {
            err.println(line);
            err.flush();
        }
    }

    /** Everything is done. */
    public int done(List<String> lines, List<Finding> findings) {
        return done(lines, findings, Map.of());
    }

    /** Everything is done; scripts get more. */
    public int done(List<String> lines, List<Finding> findings, Map<String, Object> more) {
        answer("done", lines, findings, more);
        return ExitCodes.DONE;
    }

    /** Nothing was changed, for all these reasons. */
    public int refused(List<Finding> findings) {
        return refused(findings, Map.of());
    }

    /** Nothing was changed; scripts get more. */
    public int refused(List<Finding> findings, Map<String, Object> more) {
        answer("refused", List.of("Refused; nothing was changed."), findings, more);
        return ExitCodes.REFUSED;
    }

    /** It was tried and failed. */
    public int failed(String what, List<String> lines) {
        List<String> all = new ArrayList<>(List.of("failed: " + what));
        all.addAll(lines);
        answer("failed", all, List.of(), Map.of());
        return ExitCodes.FAILED;
    }

    /** It was done, and the result is bad: the findings say how. */
    public int bad(List<String> lines, List<Finding> findings, Map<String, Object> more) {
        answer("failed", lines, findings, more);
        return ExitCodes.FAILED;
    }

    private void answer(
            String outcome, List<String> lines, List<Finding> found, Map<String, Object> more) {
        List<Finding> findings = new ArrayList<>(found);
        Optional<String> id = job.flatMap(Recorder::id);
        job.ifPresent(it -> findings.addAll(it.finish(outcome.equals("done"), said(lines, found))));
        if (json) {
            Map<String, Object> object = new LinkedHashMap<>();
            object.put("outcome", outcome);
            object.put("lines", lines);
            object.put("findings", findings);
            object.putAll(more);
            id.ifPresent(it -> object.put("job", it));
            out.println(JSON.writeValueAsString(object));
        } else {
            PrintWriter to = outcome.equals("done") ? out : err;
            findings.forEach(finding -> to.println(finding.text()));
            lines.forEach(to::println);
            to.flush();
        }
        out.flush();
    }

    private static String said(List<String> lines, List<Finding> findings) {
        return Stream.concat(findings.stream().map(Finding::text), lines.stream())
                .map(String::strip)
                .collect(Collectors.joining("; "));
    }
}
