package dev.catamaran.tool.upgrade.check;

import dev.catamaran.tool.companion.LdapCompatibility;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the database which the next servers would use holds what the running one serves. If
 * they differ, the server is read again, and only what stayed the same counts.
 */
public final class StoreCheck {
    private final Observer observer;
    private final String server;
    private final Set<String> accepted;
    private Optional<Content> before = Optional.empty();
    private List<String> unreadable = List.of();

    public StoreCheck(Observer observer, Set<String> accepted) {
        this.observer = observer;
        this.server = observer.file().addresses().get(0);
        this.accepted = accepted;
    }

    /** Takes the first reading. */
    public void begin() throws StepFailedException, InterruptedException {
        before = read();
    }

    private Optional<Content> read() throws StepFailedException, InterruptedException {
        List<Content> read = new ArrayList<>();
        Observer.Check reading =
                () -> {
                    read.add(observer.cluster().content().read(server, config -> false));
                    return List.of();
                };
        unreadable = observer.poll("the content of " + server, Duration.ZERO, reading);
        return read.stream().findFirst();
    }

    /** What the first reading found; nothing if there was none. */
    Map<ContentKey, String> items() {
        return before.map(Content::items).orElse(Map.of());
    }

    /** The settings whose loss is accepted, or harms nobody. */
    public Set<String> dispensable() {
        Set<String> keys = new HashSet<>(accepted);
        before.filter(content -> !content.mayHaveLdapUsers())
                .ifPresent(content -> keys.add(LdapCompatibility.LDAP_PATTERN));
        return keys;
    }

    /** Judges the digests of each node's database. */
    public CheckResult end(Map<String, Set<String>> stores)
            throws StepFailedException, InterruptedException {
        Optional<Content> after = before.filter(any -> !stores.isEmpty());
        if (after.isPresent() && !allHold(stores, after.get())) {
            after = read();
        }
        if (!unreadable.isEmpty()) {
            String remedy =
                    "give the driver an administrator's credentials. To upgrade without comparing"
                            + " configs and users, add --accept "
                            + Content.CHANGED;
            Finding finding = new Finding(server, "content-unreadable", unreadable.get(0), remedy);
            return unlessAccepted(Content.CHANGED, List.of(finding));
        }
        if (after.isEmpty()) {
            return CheckResult.NOTHING;
        }
        Content later = after.get();
        List<Finding> findings = new ArrayList<>();
        for (Map.Entry<String, Set<String>> store : stores.entrySet()) {
            Set<ContentKey> lacking = before.orElseThrow().lackingIn(store.getValue(), later);
            if (!lacking.isEmpty()) {
                String evidence =
                        "the database that its settings name does not hold what the"
                                + " running server serves: "
                                + Baseline.some(lacking);
                String remedy =
                        "make the settings name the store that the server really"
                                + " uses, which may be its embedded Derby";
                findings.add(new Finding(store.getKey(), Content.STORE_DIFFERS, evidence, remedy));
            }
        }
        if (!findings.isEmpty()) {
            return unlessAccepted(Content.STORE_DIFFERS, findings);
        }
        String counts = later.counts(later, Content.WITHOUT_BETAS);
        return CheckResult.ofNotes(
                List.of("The database holds what the server serves: %s.".formatted(counts)));
    }

    private static boolean allHold(Map<String, Set<String>> stores, Content served) {
        return stores.values().stream()
                .allMatch(store -> served.lackingIn(store, served).isEmpty());
    }

    private CheckResult unlessAccepted(String key, List<Finding> findings) {
        return accepted.contains(key)
                ? CheckResult.ofNotes(
                        findings.stream()
                                .map(one -> CheckResult.ACCEPTED + one.evidence())
                                .toList())
                : CheckResult.of(findings);
    }
}
