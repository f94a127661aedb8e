package dev.catamaran.tool.upgrade.node;

import static java.util.stream.Collectors.joining;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServedConfig;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.live.nacos.replay.JsonFields;
import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.model.config.Release;
import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.upgrade.callers.ReadSample;
import dev.catamaran.tool.upgrade.callers.ReadSample.Read;
import dev.catamaran.tool.upgrade.callers.TrialNotes;
import dev.catamaran.tool.upgrade.impact.CallerImpact;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends the same reads to the running server and to a trial, and compares the status, a config's
 * content, the fields of other answers, and the headers. The trial hears of no publish, so a read
 * counts only if the running server's answer has not changed since before the trial started.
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

    /** The headers by which a client or a proxy treats an answer. */
    private static final List<String> HEADERS =
            List.of(
                    "Content-Type",
                    "Content-MD5",
                    "Config-Type",
                    "Encrypted-Data-Key",
                    "Location",
                    "Access-Control-Allow-Origin");

    /** The trial server works, but answers differently. */
    public static final class AnswersDifferException extends IOException {
        AnswersDifferException(String message) {
            super(message);
        }
    }

    /** The MD5 is that of a config's content, and empty without one. */
    private record Answer(
            int status,
            boolean hasRoute,
            String md5,
            String lastModified,
            JsonFields fields,
            Map<String, String> headers,
            boolean anonymous) {
        static Answer of(LiveServer server, ReadRequest request, boolean anonymous)
                throws IOException {
            ServerReply reply =
                    anonymous
                            ? server.probeAnonymously(request.call())
                            : server.probe(request.call());
            String content = request.content(reply);
            Map<String, String> headers = new TreeMap<>();
            for (String name : reply.isOk() ? HEADERS : List.<String>of()) {
                // JSON has no other character set
                reply.header(name)
                        .map(value -> value.replaceFirst("(?i)(?<=json); ?charset=utf-8", ""))
                        .ifPresent(value -> headers.put(name, value));
            }
            return new Answer(
                    reply.status(),
                    // Spring's own answer to an unknown path names that path
                    !reply.isNoRoute() || (reply.status() == 404 && !reply.anyJson().has("path")),
                    content.isEmpty() ? "" : Release.md5Of(content),
                    content.isEmpty() ? "" : request.lastModified(reply),
                    JsonFields.of(request.envelope(reply)),
                    headers,
                    anonymous);
        }

        boolean wantsLogin() {
            return status == 401 || status == 403;
        }
    }

    /** What the trial is asked in place of a read, and the MD5 that it must answer with. */
    private record Comparison(Read read, Answer recorded, ReadRequest request, String md5) {
        Answer askOf(LiveServer server) throws IOException {
            return Answer.of(server, request, recorded.anonymous());
        }

        boolean hasSamePath() {
            return request.path().equals(read.request().path());
        }
    }

    private final Ticker ticker;
    private final List<Read> stored;
    private final Map<Read, Answer> recorded = new LinkedHashMap<>();

    /** For each route, the differences that are no evidence of harm. */
    private final Map<String, Set<String>> changes = new TreeMap<>();

    private final Set<String> skippedRoutes = new TreeSet<>();

    private final Set<String> accepted;
    private final int sampled;
    private final long recordingMs;

    /**
     * Records the running server's answers. Reads over gRPC are in no log, so it adds some of the
     * stored configs that are most at risk.
     */
    Replay(LiveServer running, ReadSample sample, List<ConfigKey> configs, Ticker ticker)
            throws IOException {
        this.ticker = ticker;
        this.accepted = sample.accepted();
        String encrypted = "an encrypted config, which needs its encryption plugin";
        Predicate<ConfigKey> isPlain =
                key -> key.namespace().isEmpty() && !ContentKey.isEncrypted(key);
        Predicate<ConfigKey> isOther = isPlain.or(ContentKey::isEncrypted).negate();
        // a logged read of the same config says more, because it names the caller
        List<ReadRequest> logged = sample.reads().stream().map(Read::request).toList();
        List<ConfigKey> unlogged =
                configs.stream().filter(key -> !logged.contains(ReadRequest.of(key))).toList();
        this.stored =
                Stream.of(
                                some(configs, ContentKey::isEncrypted, encrypted),
                                some(unlogged, isPlain, "a config of the default namespace"),
                                some(unlogged, isOther, "a stored config"))
                        .flatMap(reads -> reads)
                        .toList();
        sample.reads().forEach(read -> skippedRoutes.add(read.request().route()));
        List<Read> reads =
                Stream.concat(stored.stream(), sample.reads().stream())
                        .filter(read -> read.request().canBeReplayed())
                        .toList();
        long beganMs = ticker.nowMs();
        for (Read read : reads) {
            if (ticker.nowMs() - beganMs > RECORDING_LIMIT_MS) {
                break;
            }
            // no log shows a token in a header, but a caller that needs one must have sent it
            Answer answer = Answer.of(running, read.request(), !read.loggedIn());
            if (answer.anonymous() && !isServed(read, answer)) {
                answer = Answer.of(running, read.request(), false);
            }
            if (isServed(read, answer)) {
                recorded.put(read, answer);
            }
        }
        this.sampled = reads.size();
        this.recordingMs = ticker.nowMs() - beganMs;
    }

    private static boolean isServed(Read read, Answer answer) {
        return answer.status() == 200
                || (answer.status() == 404 && read.request().config().isPresent());
    }

    /** A trial without a copy of the data has no AI registry, or an empty one. */
    Replay skipAiRoutesIf(boolean skips) {
        recorded.keySet()
                .removeIf(read -> skips && read.request().path().matches("/v3/\\w+/ai/.*"));
        return this;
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
     * Compares the trial's answers, and returns a summary, with a further line for each note.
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
        boolean lacksV1 = !ReadRequest.isV1Served(trial, kind);
        List<Comparison> comparisons = new ArrayList<>();
        for (Map.Entry<Read, Answer> one : recorded.entrySet()) {
            Read read = one.getKey();
            Answer answer = one.getValue();
            Optional<ConfigKey> lacking = read.request().config().filter(inTrial.negate());
            if (lacking.isEmpty() && lacksV1 && stored.contains(read)) {
                read.request()
                        .config()
                        // the v3 API leaves the decryption to the client
                        .filter(key -> !ContentKey.isEncrypted(key) && answer.status() == 200)
                        .map(ReadRequest::ofV3)
                        .ifPresent(
                                v3 ->
                                        comparisons.add(
                                                new Comparison(read, answer, v3, answer.md5())));
            } else if (lacking.isEmpty()) {
                ReadRequest request =
                        withStandIn(read.request(), new Instances(trial::probe, kind));
                comparisons.add(new Comparison(read, answer, request, answer.md5()));
            } else if (Content.isInMergedNamespace(lacking.get())
                    && !answer.md5().isEmpty()
                    && !stored.contains(read)) {
                ReadRequest probing = read.request().forConfig(Canary.GROUP, probeId);
                comparisons.add(new Comparison(read, answer, probing, Release.md5Of(probeId)));
            }
        }
        comparisons.forEach(one -> skippedRoutes.remove(one.request().route()));
        ServedConfig probe = new ServedConfig(Canary.GROUP, probeId, kind);
        boolean needsProbe =
                comparisons.stream().anyMatch(one -> one.md5().equals(Release.md5Of(probeId)));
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
        skippedRoutes.removeIf(PublicRoutes::isMetrics);
        String same = changes.isEmpty() ? ", with no difference beyond the known ones" : "";
        String counts =
                "%d of %d sampled reads in %d ms%s."
                        .formatted(comparisons.size(), sampled, tookMs, same);
        StringJoiner lines = new StringJoiner("\n");
        lines.add(SUMMARY + (comparisons.isEmpty() ? "no reads." : counts));
        changes.forEach(
                (route, how) ->
                        lines.add(TrialNotes.DIFFERS + route + " " + Baseline.some(how) + "."));
        if (!skippedRoutes.isEmpty()) {
            lines.add(
                    TrialNotes.NOT_COMPARED
                            + "the logged calls of %s.".formatted(Baseline.some(skippedRoutes)));
        }
        return lines.toString();
    }

    /** A trial has no ephemeral instance, so a read of a service gets an offline one to find. */
    private static ReadRequest withStandIn(ReadRequest request, Instances trial)
            throws IOException {
        Optional<ServiceKey> service = request.service().filter(any -> request.namesRecord());
        if (service.isEmpty()) {
            return request;
        }
        InstanceKey key = new InstanceKey(service.get(), "127.0.2.1", 9, "");
        InstanceRecord standIn =
                new InstanceRecord(
                        key, 1, false, true, true, new TreeMap<>(), "", LegacyExtras.NONE);
        trial.transport().send(trial.registration(standIn));
        return request.forInstance(key);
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
        // the trial may just lack what such a read names
        for (Comparison one : List.copyOf(differing.keySet())) {
            Answer answer = one.askOf(trial);
            if (one.request().namesRecord()
                    && answer.hasRoute()
                    && !answer.wantsLogin()
                    && lostFields(one, answer).isEmpty()) {
                differing.remove(one);
                if (one.request().service().isPresent()) {
                    note(one, "answers %d instead of 200".formatted(answer.status()));
                } else {
                    skippedRoutes.add(one.request().route());
                }
            }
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
            Answer answer = one.askOf(trial);
            if (isAcceptedRemoval(one, answer)) {
                continue;
            }
            boolean sameStatus = answer.status() == one.recorded().status();
            List<String> lost = lostFields(one, answer);
            if (!lost.isEmpty()) {
                differences.put(
                        one,
                        "%s loses or changes the fields %s; called by %s"
                                .formatted(
                                        one.read().request(),
                                        String.join(", ", lost),
                                        one.read().fieldReaders()));
            } else if (one.read().fieldReaders().isEmpty() && one.hasSamePath()) {
                noteFields(one, answer);
            }
            if (!stored.contains(one.read())
                    && sameStatus
                    && answer.md5().equals(one.recorded().md5())) {
                noteHeaders(one, answer);
            }
            if (!(sameStatus && answer.md5().equals(one.md5()))
                    && !hasChanged(one, answer, running)) {
                String how =
                        sameStatus
                                ? "other content"
                                : answer.status() + " instead of " + one.recorded().status();
                if (answer.anonymous() && answer.wantsLogin()) {
                    how += " without a login, which it does not need now";
                }
                Read read = one.read();
                differences.put(
                        one, "%s gets %s; %s".formatted(read.request(), how, read.callers()));
            }
        }
        return differences;
    }

    /** A release can also keep the mapping of a removed route, which then always fails. */
    private boolean isAcceptedRemoval(Comparison one, Answer answer) {
        return (!answer.hasRoute() || answer.status() == 410 || answer.status() >= 500)
                && CallerImpact.mayBeRemoved(one.request().route(), accepted);
    }

    /** No log shows which fields a caller reads, so each one that it may read counts. */
    private List<String> lostFields(Comparison one, Answer answer) {
        JsonFields before = one.recorded().fields();
        return one.read().fieldReaders().isEmpty() || !one.hasSamePath()
                ? List.of()
                : before.changedIn(answer.fields()).stream()
                        .filter(
                                field ->
                                        !CallerImpact.mayBeChanged(
                                                one.request().route(), field, accepted))
                        .map(field -> before.describeIn(answer.fields(), field))
                        .toList();
    }

    /** For a read that only SDKs send. */
    private void noteFields(Comparison one, Answer answer) {
        JsonFields before = one.recorded().fields();
        for (String field : before.changedIn(answer.fields())) {
            String described = before.describeIn(answer.fields(), field);
            // the check has named the known fields, but only the trial shows their new names
            if (!described.equals(field)
                    || !GeneratedDifferences.knowsField(one.request().route(), field)) {
                note(one, "drops or changes the field " + described);
            }
        }
    }

    private void noteHeaders(Comparison one, Answer answer) {
        for (Map.Entry<String, String> header : one.recorded().headers().entrySet()) {
            String name = header.getKey();
            String now = answer.headers().getOrDefault(name, "");
            // the check has named the configs that become plain text
            boolean isKnown = one.request().config().isPresent() && now.startsWith("text/plain");
            if (!now.equalsIgnoreCase(header.getValue()) && !isKnown) {
                note(
                        one,
                        now.isEmpty()
                                ? "drops the header " + name
                                : "changes the header "
                                        + name
                                        + (name.endsWith("Type") ? " to " + now : ""));
            }
        }
    }

    private void note(Comparison one, String difference) {
        changes.computeIfAbsent(one.request().route(), first -> new TreeSet<>()).add(difference);
    }

    /** Whether a write since the recording can explain the trial's answer. */
    private static boolean hasChanged(Comparison one, Answer ofTrial, ConfigClient running)
            throws IOException {
        Optional<ConfigKey> config = one.read().request().config();
        if (config.isEmpty() || (ofTrial.status() != 200 && ofTrial.status() != 404)) {
            return false;
        }
        Answer now = Answer.of(running.server(), one.read().request(), one.recorded().anonymous());
        if (!now.equals(one.recorded())) {
            // Nacos answers 409 during a write; any other error proves no change
            return now.status() == 200 || now.status() == 404 || now.status() == 409;
        }
        // an absent config may have come and gone
        return now.md5().isEmpty() && !ofTrial.md5().isEmpty() && running.wasDeleted(config.get());
    }
}
