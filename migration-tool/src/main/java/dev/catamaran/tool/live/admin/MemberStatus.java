package dev.catamaran.tool.live.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The fields of {@code GET /catamaran/v1/status} that the tool uses. */
public record MemberStatus(
        String member,
        String version,
        String phase,
        @Nullable Long epoch,
        @Nullable String primary,
        boolean ready,
        @Nullable String knowledge,
        @Nullable String reading,
        boolean held,
        String holdReason,
        @Nullable String outOfService,
        @Nullable String notSaved,
        @Nullable String broken,
        @Nullable String listNotTaken,
        List<Server> members,
        Map<String, Map<String, String>> leaders,
        Map<String, Store> stacks,
        Leases leases,
        Mirror mirror,
        @Nullable WayBack wayBack,
        @Nullable RecordProblems recordProblems) {

    /** The values of {@code knowledge} with which a member takes no write. */
    private static final Set<String> PHASE_UNCONFIRMED = Set.of("UNHEARD", "UNCONFIRMED", "LOST");

    /** A server of the member list; {@code kind} is {@code REAL} for Nacos. */
    public record Server(
            String address,
            String kind,
            String state,
            @Nullable String version,
            @Nullable String phase) {}

    /** The state and the counts of one store. */
    public record Store(boolean ready, @Nullable String detail, long services, long instances) {}

    /** The ephemeral registrations. */
    public record Leases(long count, @Nullable Boolean loaded) {}

    /** The figures are null while the member that runs the mirror does not answer. */
    public record Mirror(
            boolean running,
            @Nullable Long lagRecords,
            @Nullable Long lagMs,
            @Nullable Long quarantined,
            @Nullable String fullPassAt) {}

    /** Whether Nacos 1.x would find all records in the member's home. */
    public record WayBack(String text, @Nullable String verifiedAt, String trouble) {}

    /** Records that are unreadable, or that the other store cannot hold. */
    public record RecordProblems(long count, List<RecordProblem> records) {}

    /** One such record. */
    public record RecordProblem(String rule, String record, String advice) {}

    /** Why this member does not serve as it should. */
    public List<String> faults() {
        List<String> faults = new ArrayList<>();
        if (!ready) {
            faults.add("the member is not ready: " + whyNotReady());
        }
        add(faults, "out of service", outOfService);
        add(faults, "the last move is not saved", notSaved);
        add(faults, "stopped", broken);
        add(faults, "the member list is not taken", listNotTaken);
        return faults;
    }

    private String whyNotReady() {
        if (knowledge != null && PHASE_UNCONFIRMED.contains(knowledge)) {
            return "no majority of members has confirmed the phase";
        }
        if (reading != null) {
            String name = reading.toLowerCase(Locale.ROOT);
            Store store = stacks.get(name);
            if (store != null && !store.ready()) {
                String why = "its " + name + " store has no leader or has not caught up";
                return store.detail() == null || store.detail().isEmpty()
                        ? why
                        : why + " (" + store.detail() + ")";
            }
        }
        return Boolean.FALSE.equals(leases.loaded())
                ? "it is loading the ephemeral instances"
                : "see its log";
    }

    /** Its faults, and what it sees wrong in the cluster. */
    public List<String> problems() {
        List<String> problems = faults();
        members.stream()
                .filter(server -> !server.state().equals("UP"))
                .forEach(server -> problems.add(server.address() + " is " + server.state()));
        if (mirror.quarantined() != null && mirror.quarantined() > 0) {
            problems.add(mirror.quarantined() + " deletes are in quarantine");
        }
        if (wayBack != null && phase.equals("JRAFT")) {
            add(problems, "the way back", wayBack.trouble());
        }
        if (recordProblems != null && recordProblems.count() > 0) {
            problems.add(recordProblems.count() + " records need attention");
            recordProblems.records().stream()
                    .limit(3)
                    .forEach(
                            one ->
                                    problems.add(
                                            "%s (%s): %s"
                                                    .formatted(
                                                            one.record(),
                                                            one.rule(),
                                                            one.advice())));
        }
        return problems;
    }

    private static void add(List<String> lines, String what, @Nullable String why) {
        if (why != null && !why.isEmpty()) {
            lines.add(what + ": " + why);
        }
    }
}
