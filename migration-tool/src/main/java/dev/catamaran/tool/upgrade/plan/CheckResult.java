package dev.catamaran.tool.upgrade.plan;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What is known before the first change.
 *
 * @param notes what the operator should know, but need not act on
 * @param releases the target of each job of the route; none if the first could not be read
 * @param embedded whether the configuration is in Derby
 * @param stores the digests of the database that each node's settings name, where they were read
 */
public record CheckResult(
        List<Finding> findings,
        List<String> notes,
        List<Client> clients,
        List<String> releases,
        boolean embedded,
        @JsonIgnore Map<String, Set<String>> stores,
        @JsonIgnore Extensions extensions) {

    /** Begins a note about something that applications or scripts will notice. */
    public static final String CALLERS = "Callers: ";

    /** Begins a note about a lasting change to the deployment, such as a new volume. */
    public static final String DEPLOYMENT = "Deployment: ";

    /** Begins a note on something that a job holds, or may have left. */
    public static final String LEFTOVERS = "Leftovers: ";

    /** Begins a note on something that the check could not look at. */
    public static final String NOT_COMPARED = "Not compared: ";

    /** Begins the evidence of a finding that the operator has accepted. */
    public static final String ACCEPTED = "You have accepted that ";

    public static final CheckResult NOTHING = new CheckResult(List.of(), List.of());

    public CheckResult(List<Finding> findings, List<String> notes) {
        this(findings, notes, List.of(), List.of(), false, Map.of());
    }

    public CheckResult(
            List<Finding> findings,
            List<String> notes,
            List<Client> clients,
            List<String> releases,
            boolean embedded,
            Map<String, Set<String>> stores) {
        this(findings, notes, clients, releases, embedded, stores, Extensions.NONE);
    }

    /** Whether the driver itself can dump and extend the database. */
    public boolean usesMysql() {
        return !embedded && extensions.database().isEmpty();
    }

    public static CheckResult of(List<Finding> findings) {
        return new CheckResult(findings, List.of());
    }

    public static CheckResult of(Finding finding) {
        return of(List.of(finding));
    }

    public static CheckResult ofNotes(List<String> notes) {
        return new CheckResult(List.of(), notes);
    }

    public static CheckResult ofReleases(Collection<String> releases) {
        return new CheckResult(
                List.of(), List.of(), List.of(), List.copyOf(releases), false, Map.of());
    }

    /** The target of the first job; empty if it could not be read. */
    public String target() {
        return releases.isEmpty() ? "" : releases.get(0);
    }

    public CheckResult withEvidence(UnaryOperator<String> change) {
        List<Finding> changed =
                findings.stream()
                        .map(
                                one ->
                                        new Finding(
                                                one.node(),
                                                one.check(),
                                                change.apply(one.evidence()),
                                                one.remedy()))
                        .toList();
        return new CheckResult(changed, notes, clients, releases, embedded, stores, extensions);
    }

    public CheckResult withNotes(List<String> more) {
        return and(ofNotes(more));
    }

    public CheckResult and(CheckResult other) {
        Map<String, Set<String>> allStores = new TreeMap<>(stores);
        allStores.putAll(other.stores);
        return new CheckResult(
                join(findings, other.findings),
                join(notes, other.notes).stream().distinct().toList(),
                join(clients, other.clients),
                join(releases, other.releases),
                embedded || other.embedded,
                allStores,
                extensions.equals(Extensions.NONE) ? other.extensions : extensions);
    }

    private static <T> List<T> join(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
