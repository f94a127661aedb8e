package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.NodeEvent.GroupLeader;
import dev.catamaran.tool.explain.NodeEvent.GroupOpened;
import dev.catamaran.tool.explain.NodeEvent.JoinFailed;
import dev.catamaran.tool.explain.NodeEvent.LegacyLeader;
import dev.catamaran.tool.explain.NodeEvent.LegacyLoaded;
import dev.catamaran.tool.explain.NodeEvent.LegacyStopped;
import dev.catamaran.tool.explain.NodeEvent.LegacyVote;
import dev.catamaran.tool.explain.NodeEvent.MembersChanged;
import dev.catamaran.tool.explain.NodeEvent.NotInConfiguration;
import dev.catamaran.tool.explain.NodeEvent.ReadRefused;
import dev.catamaran.tool.explain.NodeEvent.RedirectRefused;
import dev.catamaran.tool.explain.NodeEvent.StandaloneElection;
import dev.catamaran.tool.explain.NodeEvent.StartFailed;
import dev.catamaran.tool.explain.NodeEvent.StartSucceeded;
import dev.catamaran.tool.explain.NodeEvent.StoreFailed;
import dev.catamaran.tool.explain.NodeEvent.WriteRefused;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What one server's log tells about the rafts it takes part in. */
final class RaftRules {

    /**
     * An election adds 1 and a write 100 to the term of the 1.x raft; a jump beyond what a busy
     * minute can write is told.
     */
    private static final long LARGE_JUMP = 1_000;

    /** A failing server still names its last leader; no restart is as quick as this. */
    private static final Duration RESTART = Duration.ofSeconds(10);

    /** Heartbeats are forwarded every 5 s, so a lasting disagreement is never silent so long. */
    private static final Duration QUIET = Duration.ofMinutes(10);

    private static final Pattern GROUP = Pattern.compile("(?:Node <|raft[/\\\\])(\\w+)");

    private final NodeStory story;

    RaftRules(NodeStory story) {
        this.story = story;
    }

    List<Finding> findings() {
        List<Finding> found = new ArrayList<>();
        found.addAll(addressChanged());
        switched().ifPresent(found::add);
        refusedWrites().ifPresent(found::add);
        found.addAll(termJumps());
        found.addAll(leaderless());
        new LegacyElections(story).finding().ifPresent(found::add);
        story.latest(StandaloneElection.class).map(this::standalone).ifPresent(found::add);
        emptyStart().ifPresent(found::add);
        story.latest(JoinFailed.class)
                .map(e -> joinFailed(e).endedAt(story.firstAfter(e.last(), RaftRules::isLeader)))
                .ifPresent(found::add);
        story.latest(RedirectRefused.class)
                .map(e -> redirected(e).endedAt(quietSince(e)))
                .ifPresent(found::add);
        storeFailed().ifPresent(found::add);
        story.latest(StartFailed.class)
                .map(
                        e ->
                                startFailed(e)
                                        .endedAt(
                                                story.firstAfter(
                                                                e.last(),
                                                                event ->
                                                                        event
                                                                                instanceof
                                                                                StartSucceeded)
                                                        .or(
                                                                () ->
                                                                        story.firstAfter(
                                                                                e.last()
                                                                                        .plus(
                                                                                                RESTART),
                                                                                RaftRules
                                                                                        ::isLeader))))
                .ifPresent(found::add);
        return found;
    }

    private <E extends NodeEvent> Optional<Entry> simple(Class<E> kind) {
        return story.all(kind).stream().findFirst();
    }

    private static boolean isLeader(NodeEvent event) {
        return event instanceof GroupLeader group && group.leader().isPresent();
    }

    private Optional<LocalDateTime> quietSince(Entry entry) {
        return Optional.of(entry.last().plus(QUIET)).filter(story.end()::isAfter);
    }

    /** When a group that did not know this server's address worked again. */
    private Optional<LocalDateTime> readdressed(Entry entry) {
        String group = ((NotInConfiguration) entry.event()).group();
        return story.firstAfter(
                entry.last(),
                event ->
                        event.equals(new GroupOpened(group, true))
                                || (event instanceof GroupLeader led
                                        && isLeader(led)
                                        && led.group().equals(group)));
    }

    /** Only the newest address counts, and only the groups that still wait, if any does. */
    private List<Finding> addressChanged() {
        Optional<Entry> newest = story.latest(NotInConfiguration.class);
        if (newest.isEmpty()) {
            return List.of();
        }
        String self = ((NotInConfiguration) newest.get().event()).self();
        Map<String, Entry> byGroup = new LinkedHashMap<>();
        for (Entry entry : story.all(NotInConfiguration.class)) {
            NotInConfiguration event = (NotInConfiguration) entry.event();
            if (event.self().equals(self)) {
                byGroup.merge(event.group(), entry, Entry::later);
            }
        }
        if (byGroup.values().stream().anyMatch(entry -> readdressed(entry).isEmpty())) {
            byGroup.values().removeIf(entry -> readdressed(entry).isPresent());
        }
        Entry first = byGroup.values().iterator().next();
        NotInConfiguration told = (NotInConfiguration) first.event();
        return List.of(
                new Finding(
                                "address-changed",
                                Severity.OUTAGE,
                                1,
                                told.self(),
                                Times.of(first),
                                "no election in "
                                        + String.join(", ", byGroup.keySet())
                                        + ": this server's raft address "
                                        + told.self()
                                        + " is not in the stored configuration "
                                        + String.join(",", told.configuration()),
                                "JRaft keeps its members in its own log; after an address change it"
                                        + " waits for members that no longer exist",
                                byGroup.values().stream()
                                        .map(
                                                e ->
                                                        e.place()
                                                                + ": can't do preVote, "
                                                                + ((NotInConfiguration) e.event())
                                                                        .group())
                                        .toList(),
                                List.of(
                                        "do not delete data/protocol: it holds every persistent"
                                                + " service",
                                        "stop the node(s), then: catamaran rebuild here HOME (one"
                                                + " node), or catamaran rebuild plan --map OLD=NEW"
                                                + " HOME... --out PLAN (several)"))
                        .endedAt(readdressed(first)));
    }

    private Finding standalone(Entry entry) {
        return new Finding(
                "standalone-elections",
                Severity.NOTE,
                0,
                story.node(),
                Times.of(entry),
                "the server logs election after election, and runs in standalone mode",
                "a standalone server is its own leader and takes writes whatever these elections"
                        + " give",
                List.of(
                        entry.place()
                                + ": leader timeout, start voting, "
                                + entry.count()
                                + " times"),
                List.of(
                        "nothing, unless it should be in a cluster: then start it without -m"
                                + " standalone"));
    }

    private Optional<Finding> switched() {
        return simple(LegacyStopped.class)
                .map(
                        entry ->
                                new Finding(
                                        "one-way-switch",
                                        Severity.NOTE,
                                        0,
                                        story.node(),
                                        Times.of(entry),
                                        "the node stopped the 1.x raft and moved to the JRaft group"
                                                + " naming_persistent_service",
                                        "versions 1.4.0 to 2.1.2 do so once every member of the"
                                                + " list shows a version of 1.4.0 or later. There"
                                                + " is no way back, nothing is copied (records stay"
                                                + " in data/naming, differences between nodes too)",
                                        List.of(
                                                entry.place()
                                                        + ": start to close old raft protocol"),
                                        List.of(
                                                "compare the nodes now: catamaran verify"
                                                        + " http://NODE1:8848 http://NODE2:8848")));
    }

    private Optional<Finding> refusedWrites() {
        List<Entry> refused = story.all(WriteRefused.class);
        if (refused.isEmpty()) {
            return Optional.empty();
        }
        long count = refused.stream().mapToLong(Entry::count).sum();
        Entry first = refused.get(0);
        Entry last = story.latest(WriteRefused.class).orElseThrow();
        Optional<LocalDateTime> leader =
                story.firstAfter(
                        last.last(),
                        event -> LegacyElections.isLed(event) || event instanceof LegacyStopped);
        return Optional.of(
                new Finding(
                        "writes-refused",
                        leader.isPresent() ? Severity.WARNING : Severity.STUCK,
                        8,
                        story.node(),
                        Times.between(first.first(), last.last()),
                        count + " writes of persistent records were refused",
                        "the 1.x raft had no leader that a majority answers"
                                + leader.map(e -> "; it has one since " + Times.of(e)).orElse(""),
                        List.of(first.place() + ": Raft put failed, " + count + " times"),
                        leader.isPresent()
                                ? List.of(
                                        "clients retry; check that what they registered then is"
                                                + " there")
                                : List.of(
                                        "start the missing members: more than half of"
                                                + " cluster.conf must run")));
    }

    private List<Finding> termJumps() {
        List<Finding> found = new ArrayList<>();
        Optional<Long> known = Optional.empty();
        for (Entry entry : story.entries()) {
            Optional<Long> term = termOf(entry.event());
            if (term.isPresent() && known.isPresent() && term.get() - known.get() > LARGE_JUMP) {
                found.add(jump(entry, known.get(), term.get()));
            }
            known = term.isPresent() ? term : known;
        }
        return found;
    }

    private static Optional<Long> termOf(NodeEvent event) {
        if (event instanceof LegacyVote vote) {
            return Optional.of(vote.term());
        }
        return event instanceof LegacyLeader leader ? leader.term() : Optional.empty();
    }

    private Finding jump(Entry entry, long from, long to) {
        return new Finding(
                "term-jump",
                Severity.NOTE,
                0,
                story.node(),
                Times.of(entry),
                "the term of the 1.x raft went from " + from + " to " + to,
                "each write adds 100 and each election 1, so this is "
                        + (to - from) / 100
                        + " writes or so; if fewer were made, somebody sent a term from outside:"
                        + " the raft of 1.x takes votes from anybody",
                List.of(entry.place()),
                List.of("let only members reach the path /nacos/v1/ns/raft of a 1.x server"));
    }

    private List<Finding> leaderless() {
        Map<String, Entry> last = new LinkedHashMap<>();
        for (Entry entry : story.all(GroupLeader.class)) {
            last.merge(((GroupLeader) entry.event()).group(), entry, Entry::later);
        }
        return last.values().stream()
                .filter(entry -> ((GroupLeader) entry.event()).leader().isEmpty())
                .map(this::leaderless)
                .toList();
    }

    private Finding leaderless(Entry entry) {
        String group = ((GroupLeader) entry.event()).group();
        return new Finding(
                "group-without-leader",
                Severity.STUCK,
                8,
                story.node(),
                Times.of(entry),
                "the last log entry about group " + group + " says that it has no leader",
                "fewer than half of its configured members can be reached",
                List.of(entry.place()),
                List.of(
                        "compare the group's configuration with the members that run: catamaran"
                                + " rebuild here HOME --dry-run"));
    }

    private Optional<Finding> emptyStart() {
        return story.all(LegacyLoaded.class).stream()
                .filter(entry -> ((LegacyLoaded) entry.event()).datums() == 0)
                .filter(entry -> hasOldData(entry))
                .reduce(Entry::later)
                .map(
                        entry ->
                                new Finding(
                                        "started-empty",
                                        Severity.WARNING,
                                        12,
                                        story.node(),
                                        Times.of(entry),
                                        "the node started with no 1.x record at all although its"
                                                + " log shows an earlier life",
                                        "its data folder is new, or its files were deleted"
                                                + " (1.3.1 and 1.3.2 delete DEFAULT_GROUP files"
                                                + " they have just written); an empty node can be"
                                                + " elected and its first beat wipes the others",
                                        List.of(entry.place()),
                                        List.of(
                                                "export from a live member first: catamaran export"
                                                    + " --from-live http://NODE:8848 --out FILE")));
    }

    private boolean hasOldData(Entry start) {
        return story.entries().stream()
                .filter(entry -> entry.first().isBefore(start.first()))
                .anyMatch(
                        entry ->
                                entry.event() instanceof LegacyLoaded
                                        || entry.event() instanceof LegacyLeader
                                        || entry.event() instanceof MembersChanged);
    }

    private Finding joinFailed(Entry entry) {
        long count = story.all(JoinFailed.class).stream().mapToLong(Entry::count).sum();
        return new Finding(
                "join-failed",
                Severity.STUCK,
                8,
                story.node(),
                Times.of(entry),
                "the node asked " + count + " times to join a group in vain",
                "the group has no leader, or the raft port (HTTP port - 1000) of the others cannot"
                        + " be reached, or its configuration names other addresses",
                List.of(entry.place() + ": Failed to join the cluster, retry"),
                List.of(
                        "see whether the log also shows address-changed; else open the raft port"
                                + " between the members"));
    }

    private Finding redirected(Entry entry) {
        long count = story.all(RedirectRefused.class).stream().mapToLong(Entry::count).sum();
        return new Finding(
                "split-responsibility",
                Severity.OUTAGE,
                4,
                story.node(),
                Times.of(entry),
                count
                        + " forwarded calls were refused with 400, the last from "
                        + ((RedirectRefused) entry.event()).from(),
                "two members disagree who answers for a service: their lists differ (ip and"
                        + " hostname, order does not matter), or one is in 1.X and hashes names"
                        + " while the other is in 2.X and hashes addresses (defects D1, D2)",
                List.of(entry.place()),
                List.of(
                        "make cluster.conf the same text on every node",
                        "compare upgraded= of all nodes: curl"
                                + " 'http://NODE:8848/nacos/v1/ns/upgrade/ops/metrics'"));
    }

    /** The newest failure that lasts, or else the newest. */
    private Optional<Finding> storeFailed() {
        Map<NodeEvent, Entry> failures = new LinkedHashMap<>();
        story.all(StoreFailed.class).forEach(e -> failures.merge(e.event(), e, Entry::later));
        return failures.values().stream()
                .filter(entry -> reopened(entry).isEmpty())
                .reduce(Entry::later)
                .or(() -> story.latest(StoreFailed.class))
                .map(entry -> storeFailed(entry).endedAt(reopened(entry)));
    }

    /** When the group that a failure names had a leader again; any group if it names none. */
    private Optional<LocalDateTime> reopened(Entry failure) {
        Matcher named = GROUP.matcher(((StoreFailed) failure.event()).what());
        String group = named.find() ? named.group(1) : "";
        return story.firstAfter(
                failure.last().plus(RESTART),
                event ->
                        event instanceof GroupLeader led
                                && isLeader(led)
                                && (group.isEmpty() || led.group().equals(group)));
    }

    private Finding storeFailed(Entry entry) {
        return new Finding(
                "store-failed",
                Severity.OUTAGE,
                11,
                story.node(),
                Times.of(entry),
                "a raft group stopped: " + ((StoreFailed) entry.event()).what(),
                "the store was written by a newer RocksDB, was copied while in use, is damaged, or"
                        + " holds an entry that this version cannot apply",
                List.of(entry.place()),
                List.of(
                        "stop the node and look without changing anything: catamaran rebuild"
                                + " fingerprint HOME --out FILE",
                        "back the home up before anything else: catamaran backup HOME --to STORE"));
    }

    private Finding startFailed(Entry entry) {
        Optional<Entry> read =
                story.newest(ReadRefused.class, entry.first())
                        // an earlier start may have failed for another reason
                        .filter(e -> e.last().plusMinutes(5).isAfter(entry.first()));
        return new Finding(
                "start-failed",
                Severity.STUCK,
                read.isPresent() ? 8 : 0,
                story.node(),
                Times.of(entry),
                "the server gave up starting: " + ((StartFailed) entry.event()).why(),
                read.map(
                                e ->
                                        "a read through raft was refused while no leader was"
                                                + " settled: "
                                                + ((ReadRefused) e.event()).why())
                        .orElse("the last 'Caused by' of its startup errors names the cause"),
                List.of(entry.place()),
                List.of(
                        read.isPresent()
                                ? "start the members one after another and wait for each: a start"
                                        + " that fails so succeeds once a leader is settled"
                                : "remove that cause; for a missing table or column, run catamaran"
                                        + " schema check --home HOME"));
    }
}
