package dev.catamaran.tool.upgrade.node;

import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServedConfig;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.live.nacos.replay.JsonFields;
import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.model.config.Release;
import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.upgrade.Canary;
import dev.catamaran.tool.upgrade.Ticker;
import dev.catamaran.tool.upgrade.callers.ReadSample;
import dev.catamaran.tool.upgrade.callers.ReadSample.Read;
import dev.catamaran.tool.upgrade.plan.Content;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends the same reads to the running server and to a trial, and compares the status, a config's
 * content, and the fields of other answers. The trial hears of no publish, so a read counts only if
 * the running server's answer has not changed since before the trial started.
 */
public final class Replay {
    /** With {@code --accept}, nothing is replayed. */
    public static final String ANSWERS_DIFFER = "answers-differ";

    /** Begins the line that tells the result. */
    public static final String SUMMARY = "Replayed ";

    private static final int STORED_CONFIGS = 20;
    private static final int DIFFERENCES_NAMED = 20;
    private static final long RECORDING_LIMIT_MS = 20_000;

    /** A server that has just started, or has just taken a config, needs a moment to serve it. */
    private static final long SETTLE_MS = 10_000;

    /** The trial server works, but answers differently. */
    public static final class AnswersDifferException extends IOException {
        AnswersDifferException(String message) {
            super(message);
        }
    }

    /** The MD5 is that of a config's content, and empty without one. */
    private record Answer(int status, String md5, String lastModified, JsonFields fields) {
        static Answer of(LiveServer server, ReadRequest request) throws IOException {
            ServerReply reply = server.probe(request.call());
            String content = request.content(reply);
            JsonFields fields = JsonFields.of(request.envelope(reply));
            return content.isEmpty()
                    ? new Answer(reply.status(), "", "", fields)
                    : new Answer(
                            reply.status(),
                            Release.md5Of(content),
                            request.lastModified(reply),
                            fields);
        }
    }

    /** What the trial is asked in place of a read, and the MD5 that it must answer with. */
    private record Comparison(Read read, Answer recorded, ReadRequest request, String md5) {}

    private final Ticker ticker;
    private final List<Read> stored;
    private final Map<Read, Answer> recorded = new LinkedHashMap<>();

    /** For each route, the fields that the trial lacks or gives another type. */
    private final Map<String, Set<String>> changedFields = new TreeMap<>();

    private final int sampled;
    private final long recordingMs;

    /**
     * Records the running server's answers. Reads over gRPC are in no log, so it adds some of the
     * stored configs that are most at risk.
     */
    Replay(LiveServer running, ReadSample sample, List<ConfigKey> configs, Ticker ticker)
            throws IOException {
        this.ticker = ticker;
        String encrypted = "an encrypted config, which needs its encryption plugin";
        Predicate<ConfigKey> isPlain =
                key -> key.namespace().isEmpty() && !ContentKey.isEncrypted(key);
        this.stored =
                Stream.concat(
                                some(configs, ContentKey::isEncrypted, encrypted),
                                some(configs, isPlain, "a config of the default namespace"))
                        .toList();
        List<Read> reads =
                Stream.concat(stored.stream(), sample.reads().stream())
                        .filter(read -> read.request().canBeReplayed())
                        .toList();
        long beganMs = ticker.nowMs();
        for (Read read : reads) {
            if (ticker.nowMs() - beganMs > RECORDING_LIMIT_MS) {
                break;
            }
            Answer answer = Answer.of(running, read.request());
            if (answer.status() == 200
                    || (answer.status() == 404 && read.request().config().isPresent())) {
                recorded.put(read, answer);
            }
        }
        this.sampled = reads.size();
        this.recordingMs = ticker.nowMs() - beganMs;
    }

    /** The order of the hashes spreads the sample over namespaces and algorithms. */
    private static Stream<Read> some(
            List<ConfigKey> configs, Predicate<ConfigKey> wanted, String what) {
        return configs.stream()
                // no spelling reaches this namespace over HTTP on every release
                .filter(key -> wanted.test(key) && !key.namespace().equals(ConfigKey.PUBLIC))
                .sorted(Comparator.comparingInt(key -> Integer.reverse(key.indexKey().hashCode())))
                .limit(STORED_CONFIGS)
                .map(key -> new Read(ReadRequest.of(key), what));
    }

    /**
     * Compares the trial's answers, and returns a summary.
     *
     * @param inTrial the configs that the trial's store can serve. For others in the default
     *     namespace, a probe config shows whether the caller's route and spelling still reach it
     */
    String compare(
            ConfigClient running, LiveServer trial, ServerKind kind, Predicate<ConfigKey> inTrial)
            throws IOException, InterruptedException {
        long beganMs = ticker.nowMs();
        String probeId = "replay-" + UUID.randomUUID();
        // a target without the v1 API harms only callers of that API, and those are in the sample
        if (kind.isV3()
                && trial.probe(ReadRequest.of(new ConfigKey("", "", "")).call()).isNoRoute()) {
            stored.forEach(recorded::remove);
        }
        List<Comparison> comparisons = new ArrayList<>();
        for (Map.Entry<Read, Answer> one : recorded.entrySet()) {
            Read read = one.getKey();
            Answer answer = one.getValue();
            Optional<ConfigKey> lacking = read.request().config().filter(inTrial.negate());
            if (lacking.isEmpty()) {
                comparisons.add(new Comparison(read, answer, read.request(), answer.md5()));
            } else if (Content.isInMergedNamespace(lacking.get())
                    && !answer.md5().isEmpty()
                    && !stored.contains(read)) {
                ReadRequest probing = read.request().forConfig(Canary.GROUP, probeId);
                comparisons.add(new Comparison(read, answer, probing, Release.md5Of(probeId)));
            }
        }
        ServedConfig probe = new ServedConfig(Canary.GROUP, probeId, kind);
        boolean needsProbe =
                comparisons.stream().anyMatch(one -> !one.request().equals(one.read().request()));
        try {
            if (needsProbe) {
                trial.call(probe.publication(probeId)).requireOk();
            }
            awaitSameAnswers(comparisons, running, trial);
        } finally {
            if (needsProbe) {
                trial.call(probe.removal());
            }
        }
        long tookMs = recordingMs + ticker.nowMs() - beganMs;
        if (comparisons.isEmpty()) {
            return SUMMARY
                    + "no reads, because there is no logged read and no config that this trial can"
                    + " serve.";
        }
        String result =
                changedFields.isEmpty()
                        ? ", with no difference beyond the known ones."
                        : ". Warning: the target drops or changes these fields: "
                                + changedFields
                                + ".";
        return SUMMARY
                + "%d of %d sampled reads in %d ms%s"
                        .formatted(comparisons.size(), sampled, tookMs, result);
    }

    private void awaitSameAnswers(
            List<Comparison> comparisons, ConfigClient running, LiveServer trial)
            throws IOException, InterruptedException {
        Map<Comparison, String> differing = differences(comparisons, running, trial);
        long deadline = ticker.nowMs() + SETTLE_MS;
        while (!differing.isEmpty() && ticker.nowMs() < deadline) {
            ticker.pause(Duration.ofSeconds(1));
            differing = differences(List.copyOf(differing.keySet()), running, trial);
        }
        if (!differing.isEmpty()) {
            String named =
                    differing.values().stream().limit(DIFFERENCES_NAMED).collect(joining("\n  "));
            throw new AnswersDifferException(
                    "it answers differently:\n  %s\n%d of %d reads differ. Give the target the plugin or setting that it lacks, or choose another release, and run again with --take-over. If these callers have been changed or do not matter, add --accept %s"
                            .formatted(
                                    named, differing.size(), comparisons.size(), ANSWERS_DIFFER));
        }
    }

    private Map<Comparison, String> differences(
            List<Comparison> comparisons, ConfigClient running, LiveServer trial)
            throws IOException {
        Map<Comparison, String> differences = new LinkedHashMap<>();
        for (Comparison one : comparisons) {
            Answer answer = Answer.of(trial, one.request());
            boolean sameStatus = answer.status() == one.recorded().status();
            String route = one.request().route();
            // no log shows which fields a caller reads, so a changed one does not stop the job
            for (String field : one.recorded().fields().changedIn(answer.fields())) {
                if (!GeneratedDifferences.knowsField(route, field)) {
                    changedFields.computeIfAbsent(route, first -> new TreeSet<>()).add(field);
                }
            }
            if (!(sameStatus && answer.md5().equals(one.md5()))
                    && !hasChanged(one, answer, running)) {
                String how =
                        sameStatus
                                ? "other content"
                                : answer.status() + " instead of " + one.recorded().status();
                Read read = one.read();
                differences.put(
                        one, "%s gets %s; %s".formatted(read.request(), how, read.callers()));
            }
        }
        return differences;
    }

    /** Whether a write since the recording can explain the trial's answer. */
    private static boolean hasChanged(Comparison one, Answer ofTrial, ConfigClient running)
            throws IOException {
        Optional<ConfigKey> config = one.read().request().config();
        if (config.isEmpty() || (ofTrial.status() != 200 && ofTrial.status() != 404)) {
            return false;
        }
        Answer now = Answer.of(running.server(), one.read().request());
        if (!now.equals(one.recorded())) {
            // Nacos answers 409 during a write; any other error proves no change
            return now.status() == 200 || now.status() == 404 || now.status() == 409;
        }
        // an absent config may have come and gone
        return now.md5().isEmpty() && !ofTrial.md5().isEmpty() && running.wasDeleted(config.get());
    }
}
