package dev.catamaran.tool.command.common;

import dev.catamaran.tool.job.Claim;
import dev.catamaran.tool.job.ClaimAttempt;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.Worker;
import dev.catamaran.tool.migrate.CombinedMigration;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CountDownLatch;

/** Creates, claims and runs jobs in the name of this process. */
public final class JobRunner {

    private final Journal journal;
    private final String option;
    private final PrintWriter err;
    private final Worker worker = Worker.here();

    /**
     * @param option option that names this journal, with a space before it; empty for the usual one
     * @param err where a person is told how to go on with the job
     */
    public JobRunner(Journal journal, String option, PrintWriter err) {
        this.journal = journal;
        this.option = option;
        this.err = err;
    }

    public String create(String verb, SortedMap<String, String> arguments) throws IOException {
        return journal.create(
                verb, System.getProperty("user.name", "unknown"), worker.host(), arguments);
    }

    public CombinedMigration.Report run(String id, CombinedMigration migration) throws IOException {
        ClaimAttempt attempt = claim(id);
        if (attempt instanceof ClaimAttempt.Claimed claimed) {
            return run(claimed.claim(), migration);
        }
        throw new IOException("job " + id + " was taken by another worker; it runs there");
    }

    public CombinedMigration.Report run(Claim claim, CombinedMigration migration)
            throws IOException {
        Job job = journal.job(claim.jobId()).orElseThrow();
        String resume = "catamaran jobs resume " + job.id() + option;
        err.println("job " + job.id() + "; if it is interrupted, go on by: " + resume);
        err.flush();
        ShutdownHook hook = new ShutdownHook("interruption", () -> interrupted(claim, resume));
        try {
            return migration.run(journal, claim, job);
        } finally {
            if (!hook.remove()) {
                awaitExit();
            }
        }
    }

    /** Gives the job back, so that no further write begins, and says how to go on. */
    private void interrupted(Claim claim, String resume) {
        try {
            claim.release();
        } catch (IOException e) {
            // the embedded database may close faster; then this process is soon known to be dead
        }
        err.println();
        err.println("interrupted: what was written stands. Go on by: " + resume);
        err.flush();
    }

    /** The hook has said all; a report of the failure that it caused would only mislead. */
    private static void awaitExit() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Claims a job. */
    public ClaimAttempt claim(String id) throws IOException {
        return journal.claim(id, worker.text());
    }

    /** Claims the oldest job that waits or was interrupted. */
    public Optional<Claim> claimNext(String verb) throws IOException {
        return journal.claimNext(verb, worker.text());
    }
}
