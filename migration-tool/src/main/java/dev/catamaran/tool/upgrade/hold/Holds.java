package dev.catamaran.tool.upgrade.hold;

import dev.catamaran.tool.model.UpgradeLock;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.ClientAccess;
import dev.catamaran.tool.upgrade.restart.ExpiryPause;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.restart.PushHold;
import dev.catamaran.tool.upgrade.restart.RunContext;
import dev.catamaran.tool.upgrade.restart.SettingsHold;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds, records and releases every {@link Hold}, and knows none by name. */
public record Holds(List<Hold> all) {

    /** In the order of their release, which admits clients first. */
    public static final Holds OF_DRIVER =
            new Holds(
                    List.of(
                            PushHold.HOLD,
                            ClientAccess.HOLD,
                            ExpiryPause.HOLD,
                            SettingsHold.HOLD,
                            AuthenticationHold.HOLD,
                            TokenLifetimeHold.HOLD,
                            TokenCacheHold.HOLD));

    private static final Duration READ_LIMIT = Duration.ofSeconds(10);

    /** Releases every hold that it can, and returns what it could not. */
    public List<String> tryRelease(RunContext context, Hold.Occasion occasion) {
        List<String> problems = new ArrayList<>();
        boolean interrupted = false;
        for (Hold hold : all) {
            try {
                hold.release(context, occasion);
            } catch (IOException | StepFailedException e) {
                problems.add(String.valueOf(e.getMessage()));
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return problems;
    }

    /** The same, but fails afterwards if one is left. */
    public void release(RunContext context, Hold.Occasion occasion)
            throws StepFailedException, InterruptedException {
        List<String> problems = tryRelease(context, occasion);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (!problems.isEmpty()) {
            throw new StepFailedException.UndoWouldNotHelp(String.join("\n", problems));
        }
    }

    /** For the lock: each switch with a digit for each server, which is 1 where it is in force. */
    public Map<String, String> before(Observer observer, PlatformInspector platform)
            throws StepFailedException, InterruptedException {
        Map<String, String> before = new TreeMap<>();
        for (Hold hold : all.stream().filter(Hold::isSwitch).toList()) {
            List<String> found = find(hold, observer, platform);
            before.put(
                    hold.name(),
                    sorted(observer).stream()
                            .map(address -> found.contains(address) ? "1" : "0")
                            .collect(Collectors.joining()));
        }
        return before;
    }

    /** Two upgrade files of one cluster may list its servers in different orders. */
    private static List<String> sorted(Observer observer) {
        return observer.addresses().stream().sorted().toList();
    }

    /** The servers at which a hold can only be a job's; empty if the lock does not tell. */
    private static Optional<List<String>> freeBefore(
            Hold hold, Observer observer, Optional<UpgradeLock> lock) {
        List<String> servers = sorted(observer);
        if (!hold.isSwitch()) {
            return Optional.of(servers);
        }
        return lock.map(one -> one.before().get(hold.name()))
                .filter(digits -> digits.length() == servers.size())
                .map(
                        digits ->
                                servers.stream()
                                        .filter(one -> digits.charAt(servers.indexOf(one)) == '0')
                                        .toList());
    }

    private static List<String> find(Hold hold, Observer observer, PlatformInspector platform)
            throws StepFailedException, InterruptedException {
        return observer.retry(
                "a reading of the " + hold.name(),
                READ_LIMIT,
                () -> {
                    List<String> found = new ArrayList<>();
                    for (NodeState node : observer.state().nodes()) {
                        if (!node.runs(Software.NONE) && hold.isInForce(observer, platform, node)) {
                            found.add(node.address());
                        }
                    }
                    return found;
                });
    }

    /** The check's notes on the lock, and on every hold that is in force. */
    public List<String> describe(Observer observer, PlatformInspector platform)
            throws InterruptedException {
        Optional<UpgradeLock> lock = observer.locks().stream().findFirst();
        List<String> notes = new ArrayList<>();
        lock.ifPresent(
                one ->
                        notes.add(
                                "Job %s has not ended. Resume it where it was started, or add --take-over to your next command, which releases what it holds."
                                        .formatted(one.holder())));
        for (Hold hold : all) {
            try {
                List<String> found = find(hold, observer, platform);
                List<String> free = freeBefore(hold, observer, lock).orElse(List.of());
                found.stream()
                        .collect(Collectors.groupingBy(free::contains))
                        .forEach((ofJob, servers) -> notes.add(note(hold, servers, ofJob)));
            } catch (StepFailedException unreadable) {
                notes.add(String.valueOf(unreadable.getMessage()));
            }
        }
        return notes.stream().map(CheckResult.LEFTOVERS::concat).toList();
    }

    private static String note(Hold hold, List<String> servers, boolean ofJob) {
        return "%s %s%s"
                .formatted(
                        hold.description(),
                        String.join(", ", servers),
                        ofJob
                                ? ", as a job has left it."
                                : ", and no job has recorded that. The driver keeps it so. If you"
                                        + " did not want it, see docs/troubleshooting.md.");
    }

    /**
     * The journal's entries for the holds of the job that has this lock.
     *
     * @throws StepFailedException if only the operator can tell whose a switch is
     */
    public List<Held> adopt(
            Observer observer, PlatformInspector platform, UpgradeLock lock, Set<String> accepted)
            throws StepFailedException, InterruptedException {
        List<Held> entries = new ArrayList<>();
        List<Finding> questions = new ArrayList<>();
        for (Hold hold : all) {
            if (hold.isSwitch() && observer.file().replacement().hasOutage()) {
                // a job that stops all servers turns no switch off
                continue;
            }
            Optional.ofNullable(lock.before().get(hold.name()))
                    .flatMap(hold::adopt)
                    .ifPresent(entries::add);
            List<String> found = new ArrayList<>(find(hold, observer, platform));
            Optional<List<String>> recorded = freeBefore(hold, observer, Optional.of(lock));
            String release = "resume-" + hold.name();
            String keep = "keep-" + hold.name() + "-off";
            if (recorded.isEmpty()
                    && !found.isEmpty()
                    && !accepted.contains(release)
                    && !accepted.contains(keep)) {
                questions.add(
                        new Finding(
                                "",
                                "switch-off",
                                "%s %s, and job %s has not recorded whether it did that"
                                        .formatted(
                                                hold.description(),
                                                String.join(", ", found),
                                                lock.holder()),
                                "add --accept %s, unless you turned them off yourself; then add --accept %s"
                                        .formatted(release, keep)));
            }
            List<String> free =
                    recorded.orElse(accepted.contains(release) ? sorted(observer) : List.of());
            found.retainAll(free);
            if (!found.isEmpty()) {
                observer.say(
                        "the other job has left this: %s %s"
                                .formatted(hold.description(), String.join(", ", found)));
            }
            // Catamaran up to 0.5.0 left no record, so every server may be affected
            boolean mayNotShow = hold.isSwitch() || lock.before().isEmpty();
            entries.addAll(hold.adopt(observer.state(), found, mayNotShow ? free : found));
        }
        if (!questions.isEmpty()) {
            throw StepFailedException.of("the job cannot be taken over yet", questions);
        }
        return entries;
    }
}
