package dev.catamaran.tool.config;

import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Item.Kind;
import dev.catamaran.tool.model.config.Part;
import dev.catamaran.tool.model.config.Release;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Carries configs, namespaces and users to a live server. It reads both sides and checks every
 * write before the first one, writes what is missing, and reads that back. A later run finds out
 * from the target itself what is left to do.
 */
public final class ConfigMigration implements AutoCloseable {

    private static final List<Kind> BY_API = List.of(Kind.NAMESPACE, Kind.BETA, Kind.CONFIG);
    private static final List<Kind> BY_SQL = Kind.of(Set.of(Part.USERS));

    /**
     * How to carry.
     *
     * @param origin names the source. A later run with the same origin updates the configs that
     *     nobody else has written since
     * @param leaveBehind whether to carry the rest if the target cannot hold some items
     * @param perSecond most writes begun per second; 0 is no limit
     * @param dryRun whether the caller only wants the plan
     */
    public record Settings(
            String origin,
            Include include,
            OnConflict onConflict,
            boolean leaveBehind,
            int perSecond,
            boolean dryRun) {

        /** What the target's history shows as the operator; short enough for Derby's column. */
        String author() {
            return "catamaran-migrate-" + Release.md5Of(origin).substring(0, 8);
        }
    }

    /** Asked before each write; throws if the run must stop. */
    public interface Guard {
        void check() throws IOException;
    }

    private final ConfigServer target;
    private final Settings settings;
    private final Progress progress;
    private final Set<Part> parts;
    private final Snapshot source;
    private final Snapshot present;
    private final ConfigPlan plan;
    private final ConfigWriter writer;
    private final List<String> notes = new ArrayList<>();
    private final Findings.Collector<ItemDifference> stayed = new Findings.Collector<>();
    private boolean begun;
    private long writingNanos;

    private ConfigMigration(
            ConfigSource from,
            ConfigServer target,
            Settings settings,
            Progress progress,
            Snapshot source,
            Snapshot present)
            throws IOException {
        this.target = target;
        this.settings = settings;
        this.progress = progress;
        this.source = source;
        this.present = present;
        Include.Available available =
                settings.include().availableAt(List.<Include.Limit>of(target::whyNotWritten, from));
        this.parts = available.parts();
        from.read(parts, source, progress);
        target.read(parts, present, progress);
        if (parts.contains(Part.CONFIGS) && target.database().isEmpty()) {
            readUnlistedBetas(target, source, present);
        }
        this.plan =
                ConfigPlan.of(
                        parts,
                        source,
                        present,
                        new TargetLimits(target, settings.author(), settings.dryRun()),
                        settings.onConflict());
        this.writer =
                new ConfigWriter(
                        target.client().writingAs(settings.author()),
                        target.parallel(),
                        source,
                        plan,
                        settings.perSecond());
        notes.addAll(available.notes());
        notes.addAll(from.blindSpots(parts));
        addNotesOnConfigs();
        writeUsers(false);
    }

    /**
     * Reads both sides and plans; leaves both as they are. The caller keeps both sides and closes
     * them.
     *
     * @throws RefusedException if a side cannot be read whole, or the target's database would
     *     refuse a user
     */
    public static ConfigMigration prepare(
            ConfigSource from, ConfigServer target, Settings settings, Progress progress)
            throws IOException {
        if (from instanceof ConfigServer server && server.sharesDatabaseWith(target)) {
            throw new RefusedException(
                    "source and target run on the same database, so the target has their configs,"
                            + " namespaces and users already. Leave --include out");
        }
        Snapshot source = Snapshot.create();
        try {
            Snapshot present = source.counterpart();
            try {
                return new ConfigMigration(from, target, settings, progress, source, present);
            } catch (IOException | RuntimeException e) {
                present.close();
                throw e;
            }
        } catch (IOException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    /** The API shows a beta whose config is absent only to a caller who knows its key. */
    private static void readUnlistedBetas(ConfigServer target, Snapshot source, Snapshot present)
            throws IOException {
        for (String key : source.keys(Kind.BETA)) {
            if (!present.has(Kind.CONFIG, key)) {
                try {
                    Optional<Beta> beta = target.client().readBeta(ConfigKey.ofIndexKey(key));
                    if (beta.isPresent()) {
                        present.add(beta.get());
                    }
                } catch (ConfigClient.IllegalKeyException e) {
                    // the plan lists it among what the target cannot hold
                }
            }
        }
    }

    private void addNotesOnConfigs() {
        Set<String> namespaces = new TreeSet<>();
        long encrypted = 0;
        for (String written : plan.writes(Kind.CONFIG).keySet()) {
            ConfigKey key = ConfigKey.ofIndexKey(written);
            encrypted += DatabaseReader.isEncrypted(key) ? 1 : 0;
            if (!key.namespace().isEmpty()
                    && !source.has(Kind.NAMESPACE, key.namespace())
                    && !present.has(Kind.NAMESPACE, key.namespace())) {
                namespaces.add(key.namespace());
            }
        }
        if (encrypted > 0 && settings.dryRun()) {
            notes.add(
                    encrypted
                            + " configs are named cipher-…. A dry run cannot test whether the"
                            + " target encrypts them. The real run tests that first, and refuses"
                            + " otherwise");
        }
        if (!namespaces.isEmpty()) {
            notes.add(
                    "the console shows configs only in namespaces that it lists, and this run does"
                            + " not create "
                            + String.join(", ", namespaces)
                            + (parts.contains(Part.NAMESPACES)
                                    ? ", which the source does not list either"
                                    : ". Add --include namespaces"));
        }
    }

    /** Why nothing may be written, and what to do; the report lists the items. */
    public Optional<String> refusal() {
        List<String> reasons = new ArrayList<>();
        if (plan.unholdable.count() > 0 && !settings.leaveBehind()) {
            reasons.add(
                    "the target cannot hold %d of the configs and namespaces. Follow the advice beside each, or give --leave-behind to carry the rest"
                            .formatted(plan.unholdable.count()));
        }
        if (plan.conflicts.count() > 0 && settings.onConflict() == OnConflict.REFUSE) {
            reasons.add(
                    "the target has its own state of %d configs, namespaces or users. Give --keep-target to carry the rest, or --overwrite to let the source win"
                            .formatted(plan.conflicts.count()));
        }
        return reasons.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", reasons));
    }

    /** Writes namespaces, betas and configs, and reads them back. */
    public void carryConfigs(Guard guard) throws IOException {
        begun = true;
        long count = BY_API.stream().mapToLong(kind -> plan.writes(kind).size()).sum();
        if (count == 0) {
            return;
        }
        long start = System.nanoTime();
        progress.begins("writing configs", count);
        try {
            for (Kind kind : BY_API) {
                writer.write(kind, guard, progress);
            }
        } finally {
            progress.ended();
            writingNanos += System.nanoTime() - start;
        }
        try (Snapshot reached = source.counterpart()) {
            readBack(reached);
            compare(BY_API, reached);
        }
    }

    private void readBack(Snapshot reached) throws IOException {
        Set<Part> whole = EnumSet.noneOf(Part.class);
        whole.addAll(parts);
        whole.remove(Part.USERS);
        if (target.database().isEmpty() && whole.remove(Part.CONFIGS)) {
            readBack(Kind.BETA, reached);
            readBack(Kind.CONFIG, reached);
        }
        target.read(whole, reached, progress);
    }

    private void readBack(Kind kind, Snapshot reached) throws IOException {
        ConfigClient client = target.client();
        progress.begins("reading back " + kind.plural(), plan.writes(kind).size());
        try {
            Workers.forEach(
                    plan.writes(kind).keySet(),
                    target.parallel(),
                    key -> source.size(kind, key),
                    key -> {
                        ConfigKey name = ConfigKey.ofIndexKey(key);
                        Optional<? extends Item> found =
                                kind == Kind.BETA ? client.readBeta(name) : client.read(name);
                        if (found.isPresent()) {
                            reached.add(found.get());
                        }
                        progress.advanced(1);
                    });
        } finally {
            progress.ended();
        }
    }

    /**
     * Writes users, roles and permissions, and reads them back. Call it last: it may change the
     * password with which the run is logged in.
     */
    public void carryUsers(Guard guard) throws IOException {
        guard.check();
        int count = writeUsers(true);
        if (count > 0) {
            writer.written.addAndGet(count);
            try (Snapshot reached = source.counterpart()) {
                target.read(Set.of(Part.USERS), reached, progress);
                compare(BY_SQL, reached);
            }
        }
    }

    private int writeUsers(boolean commit) throws IOException {
        List<Change> changes = new ArrayList<>();
        for (Kind kind : BY_SQL) {
            for (Map.Entry<String, Boolean> write : plan.writes(kind).entrySet()) {
                changes.add(new Change(plan.wanted(kind, write.getKey()), write.getValue()));
            }
        }
        if (!changes.isEmpty()) {
            UserTables.write(target.database().orElseThrow(), changes, commit);
        }
        return changes.size();
    }

    private void compare(List<Kind> kinds, Snapshot reached) throws IOException {
        for (Kind kind : kinds) {
            for (String key : plan.writes(kind).keySet()) {
                if (!reached.has(kind, key)) {
                    stayed.add(ItemDifference.onlyRight(plan.wanted(kind, key)));
                } else if (!source.isSameIn(reached, kind, key)) {
                    ItemDifference.between(reached.get(kind, key), plan.wanted(kind, key))
                            .forEach(stayed::add);
                }
            }
        }
    }

    /** How many fields or items of those written so far were read back different, or not at all. */
    public long differences() {
        return stayed.count();
    }

    /** The parts that this run covers. */
    public Set<Part> parts() {
        return parts;
    }

    public ConfigReport report() {
        Findings<String> unholdable = plan.unholdable.result();
        Findings<String> fields = plan.lostFields.result();
        return new ConfigReport(
                source.counts(parts),
                source.digest(parts),
                plan.writeCount(),
                writer.written.get(),
                plan.onlyAtTarget(),
                TimeUnit.NANOSECONDS.toMillis(writingNanos),
                (begun ? stayed : plan.changes).result(),
                plan.conflicts.result(),
                new Findings<>(
                        unholdable.count() + fields.count(),
                        Stream.concat(unholdable.first().stream(), fields.first().stream())
                                .toList()),
                writer.failures.result(),
                List.copyOf(notes));
    }

    @Override
    public void close() throws IOException {
        try (source) {
            present.close();
        }
    }
}
