package dev.catamaran.tool.command.jobs;

import static java.util.Locale.ROOT;

import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.JournalOptions;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.JobState;
import dev.catamaran.tool.job.Journal;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** Lists jobs, the newest first. */
@Command(
        name = "list",
        description = "Lists jobs, the newest first.",
        footer = {"", "Example:", "  catamaran jobs list --state failed,interrupted --json"})
final class JobsListCommand implements Callable<Integer> {

    private static final String INTERRUPTED = "interrupted";

    /** The states as the list shows them. */
    static final class States implements Iterable<String> {

        static final List<String> WORDS =
                List.of("queued", "running", INTERRUPTED, "done", "failed", "refused");

        @Override
        public Iterator<String> iterator() {
            return WORDS.iterator();
        }
    }

    @Spec private CommandSpec spec;

    @Option(
            names = "--state",
            split = ",",
            paramLabel = "STATE",
            completionCandidates = States.class,
            description = "Only jobs in one of these states: ${COMPLETION-CANDIDATES}.")
    private List<String> states = new ArrayList<>();

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "50",
            description = "Most jobs listed (default ${DEFAULT-VALUE}).")
    private int limit;

    @Option(names = "--json", description = "Print the jobs as a JSON array.")
    private boolean json;

    @Mixin private JournalOptions journals;

    @Override
    public Integer call() throws IOException {
        if (limit < 1) {
            throw new ParameterException(
                    spec.commandLine(), "--limit is " + limit + ", at least 1");
        }
        List<String> words = states.stream().map(it -> it.strip().toLowerCase(ROOT)).toList();
        Set<JobState> only = stored(words);
        PrintWriter out = spec.commandLine().getOut();
        try (Journal journal = journals.openExisting(System.getenv())) {
            List<Job> jobs =
                    journal.jobs(only, limit).stream()
                            .filter(job -> words.isEmpty() || words.contains(JobText.state(job)))
                            .toList();
            if (json) {
                ArrayNode list = JsonMapper.builder().build().createArrayNode();
                jobs.forEach(job -> list.add(JobText.json(job)));
                out.println(list);
            } else {
                out.println(JobText.HEAD);
                jobs.forEach(job -> out.println(JobText.line(job)));
            }
        }
        out.flush();
        return ExitCodes.DONE;
    }

    /** In the journal an interrupted job is one that runs, under a lease that is over. */
    private Set<JobState> stored(List<String> words) {
        Set<JobState> stored = EnumSet.noneOf(JobState.class);
        for (String word : words) {
            if (!States.WORDS.contains(word)) {
                throw new ParameterException(
                        spec.commandLine(),
                        "--state is '"
                                + word
                                + "', allowed are "
                                + String.join(", ", States.WORDS));
            }
            stored.add(
                    word.equals(INTERRUPTED)
                            ? JobState.RUNNING
                            : JobState.valueOf(word.toUpperCase(ROOT)));
        }
        return stored;
    }
}
