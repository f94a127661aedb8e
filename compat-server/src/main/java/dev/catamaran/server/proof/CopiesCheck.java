package dev.catamaran.server.proof;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Doubts;
import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.proof.Copies.Place;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks all members for the digests of their copies, where this one decides, and names those that
 * differ. Equal copies cost one short question and answer. A member that finds itself the odd one
 * lets another decide: its mirror goes by its own copies, and would spread what is wrong in them.
 */
public final class CopiesCheck {

    private static final Logger LOG = LoggerFactory.getLogger(CopiesCheck.class);

    /** Path on which members ask each other. */
    public static final String PATH = "/catamaran/v1/internal/copy";

    /** Why an odd member does not lead. */
    static final String ODD = "its copy is not that of most members, see copy-differs";

    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final int OK = 200;
    private static final byte[] NO_BODY = {};

    /** Records are looked for in so many places; the others are named by their service. */
    private static final int LOOKED_INTO = 5;

    private final MemberDirectory members;
    private final BooleanSupplier decides;
    private final BiConsumer<String, String> stepAside;
    private final CopyDesk own;
    private final MemberClient client;
    private final LongSupplier wallMs;

    private volatile Report report = Report.NONE;

    /** Touched by one look at a time. */
    private Copies byDigests = Copies.UNSEEN;

    private BusyServices busy = new BusyServices();

    /** Who has left a question of this look open: each further one would cost as much patience. */
    private final Set<String> silent = new HashSet<>();

    /**
     * What is known of all members' copies.
     *
     * @param copies who differs
     * @param planned how many members there are, compared or not
     * @param outvoted those places of it where a majority of them holds something else
     * @param records the first record that differs, by place, where it was looked for
     * @param wayBack what each member knows of its way back; empty outside of JRAFT
     */
    public record Report(
            Copies copies,
            int planned,
            Set<Place> outvoted,
            SortedMap<Place, String> records,
            SortedMap<String, WayBack.Word> wayBack) {

        static final Report NONE =
                new Report(Copies.UNSEEN, 0, Set.of(), new TreeMap<>(), new TreeMap<>());

        public Report {
            requireNonNull(copies, "copies is null");
            outvoted = Set.copyOf(outvoted);
            records = Collections.unmodifiableSortedMap(new TreeMap<>(records));
            wayBack = Collections.unmodifiableSortedMap(new TreeMap<>(wayBack));
        }
    }

    /**
     * A check; somebody calls {@link #look()} now and then.
     *
     * @param members who is in the cluster
     * @param decides whether this member leads the transition group
     * @param stepAside lets the member of an address lead it, for a reason
     * @param own this member's copies
     * @param client reaches the others
     * @param wallMs what the clock on the wall says, in epoch milliseconds
     */
    public CopiesCheck(
            MemberDirectory members,
            BooleanSupplier decides,
            BiConsumer<String, String> stepAside,
            CopyDesk own,
            MemberClient client,
            LongSupplier wallMs) {
        this.members = requireNonNull(members, "members is null");
        this.decides = requireNonNull(decides, "decides is null");
        this.stepAside = requireNonNull(stepAside, "stepAside is null");
        this.own = requireNonNull(own, "own is null");
        this.client = requireNonNull(client, "client is null");
        this.wallMs = requireNonNull(wallMs, "wallMs is null");
    }

    /** What is known; nothing where this member does not decide. */
    public Report report() {
        return report;
    }

    /** What stands in the way of a switch; also what those who decided before have found. */
    public Doubts doubts() {
        return own.told().doubts();
    }

    /** Asks everybody once, and waits for the answers. */
    public void look() {
        if (!decides.getAsBoolean()) {
            report = Report.NONE;
            byDigests = Copies.UNSEEN;
            busy = new BusyServices();
            return;
        }
        silent.clear();
        // one that has just started knows less than those whom it asks
        boolean first = byDigests.lookedAtMs().isEmpty();
        Map<Stack, RegistryTable> tables = own.tables();
        SortedMap<String, CopyForm.Answer> answers =
                ask(tables, first ? Optional.empty() : Optional.of(own.told()));
        Map<Stack, Map<ServiceKey, String>> here = new EnumMap<>(Stack.class);
        for (Map.Entry<Stack, RegistryTable> one : tables.entrySet()) {
            boolean alike =
                    answers.values().stream()
                            .noneMatch(answer -> answer.differing().containsKey(one.getKey()));
            // where all are equal nobody's services need be looked at
            here.put(one.getKey(), alike ? Map.of() : CopyDesk.digests(one.getValue()));
        }
        SortedMap<String, Map<Stack, Map<ServiceKey, String>>> digests = new TreeMap<>();
        SortedMap<String, WayBack.Word> wayBack = new TreeMap<>();
        digests.put(members.self(), here);
        own.wayBack().ifPresent(word -> wayBack.put(members.self(), word));
        answers.forEach(
                (member, answer) -> {
                    Map<Stack, Map<ServiceKey, String>> there = new EnumMap<>(here);
                    there.putAll(answer.differing());
                    digests.put(member, there);
                    answer.wayBack().ifPresent(word -> wayBack.put(member, word));
                });
        Copies before = report.copies();
        byDigests = byDigests.next(digests, members.self(), wallMs.getAsLong());
        report = withRecords(wayBack);
        tell(before, report.copies());
        share(tables, first ? answers.values() : List.of());
        stepAsideIfOdd();
    }

    /**
     * Brings the findings up to this look, on all members.
     *
     * @param untold answers of members that this one has told nothing yet
     */
    private void share(Map<Stack, RegistryTable> tables, Collection<CopyForm.Answer> untold) {
        Findings known =
                untold.stream().map(CopyForm.Answer::told).reduce(own.told(), Findings::and);
        Set<String> running = new HashSet<>(running());
        running.add(members.self());
        Findings found = known.next(report, running);
        own.hear(found, found.isOddInLegacy(members.self()));
        if (!found.doubts().equals(known.doubts())) {
            // at once: another member may decide before the next look
            ask(tables, Optional.of(found));
        }
    }

    private void stepAsideIfOdd() {
        List<String> sound = report.copies().sound();
        if (!sound.contains(members.self()) && 2 * sound.size() > report.planned()) {
            stepAside.accept(sound.get(0), ODD);
        }
    }

    private Report withRecords(SortedMap<String, WayBack.Word> wayBack) {
        SortedMap<Place, String> records = records(byDigests);
        SortedMap<Place, Lasting.Stood> seen = new TreeMap<>(byDigests.differing().seen());
        List<Place> moving =
                seen.entrySet().stream()
                        .filter(one -> one.getValue().looks() == 1)
                        .map(Map.Entry::getKey)
                        .toList();
        int planned = members.planned().size();
        Set<Place> outvoted = new HashSet<>(byDigests.counting().keySet());
        outvoted.removeIf(place -> !byDigests.hasMajority(place, planned));
        busy.look(moving, this::recordsOfAll, wallMs.getAsLong())
                .forEach(
                        (place, found) -> {
                            seen.put(place, new Lasting.Stood("", found.sinceMs(), Lasting.LOOKS));
                            records.put(place, found.record());
                            if (2 * found.alike() > planned) {
                                outvoted.add(place);
                            }
                        });
        return new Report(
                new Copies(byDigests.lookedAtMs(), byDigests.members(), new Lasting<>(seen)),
                planned,
                outvoted,
                records,
                wayBack);
    }

    private SortedMap<String, CopyForm.Answer> ask(
            Map<Stack, RegistryTable> tables, Optional<Findings> found) {
        Map<Stack, String> mine = new EnumMap<>(Stack.class);
        tables.forEach((stack, table) -> mine.put(stack, table.digest().hex()));
        Map<String, CompletableFuture<Optional<CopyForm.Answer>>> asked = new TreeMap<>();
        for (String member : running()) {
            asked.put(member, ask(member, CopyForm.question(mine, found, member)));
        }
        SortedMap<String, CopyForm.Answer> answers = new TreeMap<>();
        asked.forEach(
                (member, answer) -> answer.join().ifPresent(heard -> answers.put(member, heard)));
        return answers;
    }

    /** The other members of ours that are heard. */
    private List<String> running() {
        return members.members().stream()
                .filter(member -> !member.self() && member.kind() == MemberInfo.Kind.CATAMARAN)
                .filter(member -> member.reachable().orElse(false))
                .map(MemberInfo::address)
                .toList();
    }

    private CompletableFuture<Optional<CopyForm.Answer>> ask(String member, byte[] question) {
        return client.send("POST", member, PATH, "application/json", question, PATIENCE)
                .handle(
                        (response, failure) ->
                                failure == null && response.status() == OK
                                        ? CopyForm.readAnswer(response.body())
                                        : Optional.empty());
    }

    /** The first record that differs, for the first places that count. */
    private SortedMap<Place, String> records(Copies copies) {
        SortedMap<Place, String> found = new TreeMap<>();
        copies.counting().keySet().stream()
                .limit(LOOKED_INTO)
                .forEach(
                        place ->
                                record(place, copies.members())
                                        .ifPresent(name -> found.put(place, name)));
        return found;
    }

    private Optional<String> record(Place place, List<String> heard) {
        // where this member is the odd one, any other one has what most have
        Optional<String> other =
                place.member().equals(members.self())
                        ? heard.stream()
                                .filter(member -> !member.equals(members.self()))
                                .findFirst()
                        : Optional.of(place.member());
        return other.flatMap(member -> recordsAt(member, place))
                .flatMap(there -> first(recordsAt(members.self(), place).orElseThrow(), there));
    }

    private Map<String, SortedMap<String, String>> recordsOfAll(Place place) {
        Map<String, SortedMap<String, String>> all = new TreeMap<>();
        for (String member : byDigests.members()) {
            recordsAt(member, place).ifPresent(told -> all.put(member, told));
        }
        return all;
    }

    private Optional<SortedMap<String, String>> recordsAt(String member, Place place) {
        if (member.equals(members.self())) {
            String here = own.records(CopyForm.word(place.stack()), place.service().text());
            return Optional.of(CopyForm.readRecords(here.getBytes(StandardCharsets.UTF_8)));
        }
        if (silent.contains(member)) {
            return Optional.empty();
        }
        Optional<MemberClient.MemberResponse> answer =
                client.send("GET", member, query(place), "application/json", NO_BODY, PATIENCE)
                        .handle((response, failure) -> Optional.ofNullable(response))
                        .join();
        if (answer.isEmpty()) {
            silent.add(member);
        }
        return answer.filter(response -> response.status() == OK)
                .map(response -> CopyForm.readRecords(response.body()));
    }

    private static String query(Place place) {
        return PATH
                + "?stack="
                + CopyForm.word(place.stack())
                + "&service="
                + URLEncoder.encode(place.service().text(), StandardCharsets.UTF_8);
    }

    static Optional<String> first(SortedMap<String, String> one, SortedMap<String, String> other) {
        SortedMap<String, String> both = new TreeMap<>(one);
        both.putAll(other);
        return both.keySet().stream()
                .filter(name -> !String.valueOf(one.get(name)).equals(other.get(name)))
                .findFirst();
    }

    private static void tell(Copies before, Copies next) {
        List<Place> known = List.copyOf(before.counting().keySet());
        for (Place place : next.counting().keySet()) {
            if (!known.contains(place)) {
                LOG.warn(
                        "copy-differs member={} stack={} service={}",
                        place.member(),
                        CopyForm.word(place.stack()),
                        place.service());
            }
        }
    }
}
