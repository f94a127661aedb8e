package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.AiMigration;
import dev.catamaran.tool.schema.ConfigConversion;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.ContentClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Compares a server's content with the last reading that passed. A config may differ if its history
 * has a change since then. Nacos keeps no history of the rest, so any removal needs the operator's
 * consent.
 */
public record ContentGate(Observer observer, RunningJob job, Step step, Set<String> acceptedIds) {
    /** With this many differences proved, asking for more histories only burdens the server. */
    private static final int MAX_DIFFERENCES = 100;

    private static final Duration READ_LIMIT = Duration.ofSeconds(30);

    private boolean isAccepted() {
        return acceptedIds.contains(Content.CHANGED);
    }

    private ContentClient client() {
        return observer.cluster().content();
    }

    /** Whether the step involves Nacos 3.x, which merges the namespaces "" and "public". */
    private boolean mergesPublic() {
        return !step.to().isEmpty() && Trait.NACOS_3.test(step.to());
    }

    /** Returns what the step's summary should add. */
    String pass() throws IOException, StepFailedException, InterruptedException {
        Optional<Content> saved =
                step.kind() == Step.Kind.PREFLIGHT
                        ? Optional.empty()
                        : job.store().read(Saved.CONTENT);
        if (!observer.file().hasConfigs()
                || (saved.isPresent() && !step.has(Step.Property.ENDANGERS_CONTENT))) {
            return "";
        }
        String node = job.mark(Mark.NODE).orElse(observer.addresses().get(0));
        // lost content may be the very reason for a rollback
        boolean onlyReports = isAccepted() || job.progress().rollback();
        // these steps are the last chance before the first new server converts the betas
        Predicate<ConfigKey> newBetas =
                saved.isEmpty()
                                || step.kind() == Step.Kind.PROVE
                                || step.kind() == Step.Kind.FINALIZED
                        ? job.betaCandidates()
                        : config -> false;
        List<Comparison> result = new ArrayList<>();
        Observer.Call<Comparison> reading =
                () ->
                        saved.isPresent()
                                ? compare(saved.get(), node, newBetas)
                                : new Comparison(client().read(node, newBetas), Set.of());
        List<String> unreadable = tryToRead(node, () -> result.add(reading.get()));
        if (result.isEmpty()) {
            if (onlyReports) {
                if (job.progress().remaining().stream()
                        .skip(1)
                        .noneMatch(one -> one.has(Step.Property.ENDANGERS_CONTENT))) {
                    recordDifferences(
                            node,
                            List.of("the content could not be compared: " + unreadable.get(0)));
                }
                return "; the content was not compared: " + unreadable.get(0);
            }
            throw new StepFailedException.UndoWouldNotHelp(
                    "the content of %s cannot be read: %s\nRepair that, or go on without the comparison by --accept %s"
                            .formatted(node, unreadable.get(0), Content.CHANGED));
        }
        Content now = result.get(0).now();
        Set<String> differences = result.get(0).differences();
        if (!differences.isEmpty() && !onlyReports) {
            throw failure(saved.orElseThrow(), node, differences);
        }
        recordDifferences(node, differences);
        job.store().save(Saved.CONTENT, now);
        return "; %s were %s%s"
                .formatted(
                        saved.orElse(now).counts(now, Set.of(ContentKey.Type.values())),
                        saved.isPresent() ? "compared" : "recorded",
                        differences.isEmpty() ? "" : ", and differ: " + Baseline.some(differences));
    }

    /** Journals what a rollback or undo has not kept, unless the operator has accepted that. */
    public void recordDifferences(String node, Collection<String> differences) throws IOException {
        if (isAccepted() || differences.isEmpty()) {
            return;
        }
        differences.forEach(job.store()::log);
        String text =
                Baseline.some(differences)
                        + (differences.size() > 1
                                ? " (driver.log lists %d)".formatted(differences.size())
                                : "");
        long now = observer.nowMs();
        observer.warn(text);
        StepResult failure =
                new StepResult(step.name(), node, now, now, JobProgress.NOT_KEPT + text);
        job.update(progress -> progress.withFailure(failure));
    }

    /** Saves what a server holds around an outage, for the gate to compare with. */
    public void saveLastServed(String node)
            throws IOException, StepFailedException, InterruptedException {
        if (!observer.file().hasConfigs()) {
            return;
        }
        Predicate<ConfigKey> betas = job.betaCandidates();
        Observer.Action save =
                () -> {
                    job.cluster().write(node, Canary.FIRST_CONFIG, "content-" + observer.nowMs());
                    Content served = client().read(node, betas);
                    if (mergesPublic()) {
                        rehash(node, served, served.items().keySet());
                    }
                    job.store().save(Saved.CONTENT, served);
                };
        String prefix = "the content could not be read before the stop: ";
        recordDifferences(node, tryToRead(node, save).stream().map(prefix::concat).toList());
    }

    /**
     * Dates the saved content by the history of a server that has started on a copy of the data.
     * Each server on Derby numbers its own history.
     */
    public void adoptHistoryOf(String node)
            throws IOException, StepFailedException, InterruptedException {
        Optional<Content> saved = job.store().read(Saved.CONTENT);
        if (saved.isEmpty()) {
            return;
        }
        String what = "the config history of " + node;
        long id = observer.retry(what, READ_LIMIT, () -> client().historyId(node));
        if (id > 0) {
            Content dated = new Content(saved.get().items(), saved.get().unavailable(), id);
            job.store().save(Saved.CONTENT, dated);
        }
    }

    private List<String> tryToRead(String node, Observer.Action reading)
            throws StepFailedException, InterruptedException {
        return observer.poll("the content of " + node, READ_LIMIT, reading.asCheck());
    }

    /** Nacos 3.x lists the column md5, which is stale after an import by SQL. */
    private void rehash(String node, Content content, Set<ContentKey> keys) throws IOException {
        for (ContentKey key : keys) {
            try {
                if (key.type() == ContentKey.Type.CONFIG && content.items().containsKey(key)) {
                    ConfigKey config = key.config().orElseThrow();
                    client().md5(node, config)
                            .map(md5 -> ContentKey.comparableMd5(config, md5))
                            .ifPresent(md5 -> content.items().put(key, md5));
                }
            } catch (ConfigClient.IllegalKeyException e) {
                // the listed MD5 is all that the server tells about such a name
            }
        }
    }

    /**
     * Carries the default namespace of Nacos 3.x back through this server, and returns what failed.
     */
    public List<String> repairDefaultNamespace(String node)
            throws IOException, StepFailedException, InterruptedException {
        if (!observer.file().hasConfigs() || !mergesPublic()) {
            return List.of();
        }
        // an earlier step's reading at 2.x would make a new import look older than the upgrade
        Optional<Content> lastSeen =
                job.store()
                        .read(Saved.CONTENT)
                        .filter(any -> step.kind() != Step.Kind.ROLL_BACK || step.number() == 1);
        return observer.poll(
                "the configs of the default namespace to be copied back",
                READ_LIMIT,
                () -> client().repairDefaultNamespace(node, lastSeen));
    }

    /** Whether a server lacks content that this job has seen; false if that cannot be told. */
    public boolean findsLoss(String node) throws IOException, InterruptedException {
        try {
            return !changesAt(node).isEmpty();
        } catch (StepFailedException unreadable) {
            return false;
        }
    }

    /** Fails unless a server has all the content that this job has seen. */
    public void requireKept(String node)
            throws IOException, StepFailedException, InterruptedException {
        Set<String> differences = changesAt(node);
        if (!differences.isEmpty()) {
            throw new StepFailedException(
                    "the content at %s has changed: %s. If your operators made these changes, add --accept %s"
                            .formatted(node, Baseline.some(differences), Content.CHANGED));
        }
    }

    private Set<String> changesAt(String node)
            throws IOException, StepFailedException, InterruptedException {
        Optional<Content> saved = job.store().read(Saved.CONTENT);
        if (isAccepted() || saved.isEmpty()) {
            return Set.of();
        }
        Observer.Call<Comparison> call = () -> compare(saved.get(), node, config -> false);
        return observer.retry("the content of " + node, READ_LIMIT, call).differences();
    }

    private record Comparison(Content now, Set<String> differences) {}

    /** A deletion between two pages hides another config, so a difference must show twice. */
    private Comparison compare(Content before, String node, Predicate<ConfigKey> newBetas)
            throws IOException {
        Comparison first = compareOnce(before, node, newBetas);
        if (first.differences().isEmpty()) {
            return first;
        }
        Comparison second = compareOnce(before, node, newBetas);
        second.differences().retainAll(first.differences());
        return second;
    }

    private Comparison compareOnce(Content before, String node, Predicate<ConfigKey> newBetas)
            throws IOException {

        Predicate<ConfigKey> hadBeta =
                config -> {
                    ContentKey beta = new ContentKey(ContentKey.Type.BETA, config.indexKey());
                    return before.md5(beta, mergesPublic()).isPresent();
                };
        Content now = client().read(node, newBetas.or(hadBeta));
        if (mergesPublic()) {
            rehash(node, now, before.differingIn(now, true));
        }
        boolean returned =
                mergesPublic()
                        && job.progress().rollback()
                        && !observer.cluster().node(node).runs(Software.NACOS_3);
        Content served = returned ? now.withoutPublicRowsSince(before) : now;
        Set<String> differences = new TreeSet<>();
        Map<String, Content> atPeers = new HashMap<>();
        for (ContentKey key :
                before.differingIn(served, mergesPublic()).stream()
                        .sorted(Comparator.comparing(ContentKey::encoded))
                        .toList()) {
            boolean missing = served.md5(key, mergesPublic()).isEmpty();
            // only a publish or delete at Nacos 3.x changes both rows
            if (returned
                    && now.hasEqualRows(key)
                    && (!missing
                            || hasChange(
                                    node,
                                    key.config().orElseThrow().in(ConfigKey.PUBLIC),
                                    before,
                                    true))) {
                continue;
            }
            if (key.type().isAi() && isDeletedEverywhere(key, node, atPeers)) {
                continue;
            }
            if (key.config().isEmpty()
                    || (differences.size() < MAX_DIFFERENCES
                            && !wasPublished(key, missing, before, node, returned))) {
                differences.add(key + (missing ? " is missing" : " has another MD5"));
            }
        }
        return new Comparison(now, differences);
    }

    /**
     * The AI registry has no history. But in a roll, a server that has passed its gate or not been
     * replaced shares the database, and so tells a deletion from a loss.
     */
    private boolean isDeletedEverywhere(ContentKey key, String node, Map<String, Content> atPeers)
            throws IOException {
        List<String> peers = observer.file().peersOf(node);
        if (peers.isEmpty() || observer.file().replacement().hasOutage()) {
            return false;
        }
        if (!atPeers.containsKey(peers.get(0))) {
            atPeers.put(peers.get(0), client().read(peers.get(0), config -> false));
        }
        return atPeers.values().stream()
                .noneMatch(
                        peer ->
                                peer.items().containsKey(key)
                                        || peer.unavailable().contains(key.type()));
    }

    /** Says which of Nacos's own migrations of the AI registry have not ended. */
    public Optional<String> describeAiMigration(String node)
            throws IOException, StepFailedException, InterruptedException {
        Optional<Content> saved = job.store().read(Saved.CONTENT);
        if (saved.isEmpty()
                || !Trait.MIGRATES_AI_REGISTRY.test(step.to())
                || Trait.MIGRATES_AI_REGISTRY.test(step.from())) {
            return Optional.empty();
        }
        List<String> running = new ArrayList<>();
        for (AiMigration migration : AiMigration.values()) {
            if (saved.get().items().keySet().stream()
                    .anyMatch(key -> key.type() == migration.type)) {
                if (observer.retry(
                        "the migration of the AI registry",
                        READ_LIMIT,
                        () -> client().hasEnded(node, migration))) {
                    observer.say("Nacos has migrated the %ss".formatted(migration.type.title()));
                } else {
                    running.add(migration.describe());
                }
            }
        }
        return running.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Nacos still migrates the AI registry in the background, and serves it meanwhile. It has ended once these configs of the namespace %s say so: %s."
                                .formatted(
                                        ConfigConversion.AI_STATE_NAMESPACE,
                                        String.join("; ", running)));
    }

    /**
     * Without a history, a config that still exists counts as published, and a missing one as lost.
     */
    private boolean wasPublished(
            ContentKey key, boolean missing, Content before, String node, boolean returned)
            throws IOException {
        try {
            return isInHistory(key, missing, before, node, returned);
        } catch (ConfigClient.NoHistoryException e) {
            if (!missing) {
                observer.warn(
                        key
                                + " has changed, and the database plugin cannot read the history to"
                                + " confirm a publish");
            }
            return !missing;
        }
    }

    private boolean isInHistory(
            ContentKey key, boolean missing, Content before, String node, boolean returned)
            throws IOException {
        ConfigKey config = key.config().orElseThrow();
        // 2.x and 3.x file this namespace's history under different ids, and each shows only its
        // own
        boolean splitHistory =
                (step.crossesTo3x() || (step.kind() == Step.Kind.RETURN && mergesPublic()))
                        && Content.isInMergedNamespace(config);

        boolean needsDelete = missing && key.type() == ContentKey.Type.CONFIG;
        for (String server : splitHistory ? observer.addresses() : List.of(node)) {
            if (hasChange(server, config, before, needsDelete)) {
                return true;
            }
        }
        if (splitHistory
                && !missing
                && !returned
                && Set.of(Step.Kind.LAST_ROLL, Step.Kind.REPLACE, Step.Kind.RETURN)
                        .contains(step.kind())
                && !client().hasStaleCopy(node, config)) {
            observer.warn(
                    key
                            + " has changed, and no server of the other release is left to confirm"
                            + " a publish");
            return true;
        }
        return false;
    }

    private boolean hasChange(String server, ConfigKey config, Content since, boolean needsDelete)
            throws IOException {
        if (since.historyId() == Content.NO_HISTORY) {
            throw new ConfigClient.NoHistoryException("the config history could not be read");
        }
        return client().history(server, config).stream()
                .anyMatch(
                        change ->
                                change.id() > since.historyId()
                                        && (change.deletesConfig() || !needsDelete));
    }

    /** An undo helps only if another server still has the content. */
    private StepFailedException failure(Content before, String node, Set<String> differences)
            throws IOException {
        StepFailedException failure =
                new StepFailedException(
                        "the content at " + node + " has changed", List.copyOf(differences));
        Optional<String> peer = observer.file().peersOf(node).stream().findFirst();
        return peer.isPresent()
                        && compare(before, peer.get(), config -> false).differences().isEmpty()
                ? new StepFailedException(
                        failure.getMessage()
                                + "\nThe other servers have it. Compare their database settings")
                : new StepFailedException.UndoWouldNotHelp(
                        "%s\nRestore that content from the backup that the report names, and run the command again. If your operators made these changes, add --accept %s"
                                .formatted(failure.getMessage(), Content.CHANGED));
    }
}
