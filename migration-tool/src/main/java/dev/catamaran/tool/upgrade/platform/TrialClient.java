package dev.catamaran.tool.upgrade.platform;

import dev.catamaran.tool.companion.SettingsReport;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.callers.ReadSample;
import dev.catamaran.tool.upgrade.impact.CallerImpact;
import dev.catamaran.tool.upgrade.node.Replay;
import dev.catamaran.tool.upgrade.node.TrialComparison;
import dev.catamaran.tool.upgrade.node.TrialStart;
import dev.catamaran.tool.upgrade.plan.Content;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Tests a trial server over HTTP. */
public class TrialClient {
    private final Supplier<Credentials> admin;
    private final Set<String> accepted;
    private volatile Optional<ReadSample> sample = Optional.empty();

    /** The test of a trial server that has become ready. */
    public interface Exercise {
        /** Returns what was compared, in lines. */
        List<String> run(ServerAddress trial) throws IOException, InterruptedException;
    }

    public TrialClient(Supplier<Credentials> admin, Set<String> accepted) {
        this.admin = admin;
        this.accepted = accepted;
    }

    public Credentials admin() {
        return admin.get();
    }

    public boolean comparesContent() {
        return !accepted.contains(Content.STORE_DIFFERS) && !accepted.contains(Content.CHANGED);
    }

    boolean needsSample() {
        return sample.isEmpty() && !accepted.contains(Replay.ANSWERS_DIFFER);
    }

    /** Chooses the reads to replay, without those whose change the operator has accepted. */
    void select(List<LoggedCall> calls) {
        List<LoggedCall> open =
                calls.stream().filter(call -> !CallerImpact.isAccepted(call, accepted)).toList();
        sample = Optional.of(new ReadSample(ReadSample.of(open).reads(), accepted));
    }

    /** The reads to replay; empty if the operator has waived the replay. */
    public Optional<ReadSample> sample() {
        return sample;
    }

    public boolean isReady(ServerAddress trial) {
        return TrialStart.isReady(trial);
    }

    /**
     * Reads the running server, and returns a test that logs in at the trial, publishes a config
     * there and compares both servers. Call this before the trial starts.
     *
     * <p>On Derby a container's trial has an empty store of its own, and so neither users nor
     * content.
     */
    public Exercise begin(Member node, String contextPath, SettingsReport settings)
            throws IOException {
        boolean derby = Boolean.TRUE.equals(settings.derby());
        Credentials login = admin();
        Credentials trialLogin =
                derby && !settings.usesAuthenticationPlugin() ? Credentials.NONE : login;
        TrialComparison comparison =
                TrialComparison.begin(
                        node, contextPath, login, comparesContent() && !derby, sample);
        if (comparison.content().isPresent()) {
            comparison.content().get().requireReadable();
        }
        return trial -> {
            TrialStart.exercise(trial, trialLogin, node, settings.logins());
            return comparison.requireIn(trial, trialLogin, false);
        };
    }
}
