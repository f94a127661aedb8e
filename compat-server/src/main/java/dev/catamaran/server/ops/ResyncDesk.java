package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.mirror.Resync;
import dev.catamaran.server.mirror.ResyncScope;
import dev.catamaran.server.mirror.Resynced;
import dev.catamaran.server.transition.AuditNote;
import dev.catamaran.server.transition.Caller;
import dev.catamaran.server.transition.TransitionGroup;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes orders to copy records again, and has the member that runs the mirror carry them out. */
public final class ResyncDesk {

    /** Path below {@code /catamaran/v1/} and {@code /catamaran/v1/internal/}. */
    public static final String PATH = "resync";

    private static final Logger LOG = LoggerFactory.getLogger(ResyncDesk.class);

    /** Less than another member waits for this one; a large namespace may take longer. */
    private static final Duration PATIENCE = Duration.ofSeconds(6);

    private static final int ACCEPTED = 202;

    private final Resync resync;
    private final TransitionGroup group;
    private final Leadership leadership;
    private final AuditDesk audit;

    /**
     * A desk.
     *
     * @param resync this member's part
     * @param group says who runs the mirror
     * @param leadership reaches that member
     * @param audit takes the order and its end on record
     */
    public ResyncDesk(
            Resync resync, TransitionGroup group, Leadership leadership, AuditDesk audit) {
        this.resync = requireNonNull(resync, "resync is null");
        this.group = requireNonNull(group, "group is null");
        this.leadership = requireNonNull(leadership, "leadership is null");
        this.audit = requireNonNull(audit, "audit is null");
    }

    /** An order, wherever the mirror runs. */
    public CompletableFuture<OpsAnswer> order(byte[] body, Caller caller) {
        try {
            ResyncJson.read(body);
        } catch (IllegalArgumentException illegal) {
            return CompletableFuture.completedFuture(Leadership.illegal(illegal));
        }
        return group.isLeader()
                ? orderHere(body, caller)
                : leadership.forward("POST", PATH + "?" + Callers.query(caller), body);
    }

    /** An order that this member itself carries out; it is on record before it does. */
    public CompletableFuture<OpsAnswer> orderHere(byte[] body, Caller caller) {
        ResyncJson.Wanted wanted;
        try {
            wanted = ResyncJson.read(body);
        } catch (IllegalArgumentException illegal) {
            return CompletableFuture.completedFuture(Leadership.illegal(illegal));
        }
        ResyncScope scope = wanted.scope();
        if (wanted.dryRun()) {
            return resync.run(scope, true).thenApply(end -> ResyncJson.answer(scope, true, end));
        }
        return audit.ordered(
                        Callers.named(caller, wanted.by()),
                        "resync " + scope.text(),
                        Map.of("reason", wanted.reason()))
                .thenCompose(
                        recorded ->
                                recorded
                                        ? run(scope)
                                        : CompletableFuture.completedFuture(
                                                Leadership.notOnRecord()));
    }

    private CompletableFuture<OpsAnswer> run(ResyncScope scope) {
        CompletableFuture<Resynced> end = resync.run(scope, false);
        end.thenAccept(done -> tell(scope, done));
        return end.thenApply(done -> ResyncJson.answer(scope, false, done))
                .completeOnTimeout(underWay(scope), PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static OpsAnswer underWay(ResyncScope scope) {
        return new OpsAnswer(
                ACCEPTED,
                Reasons.one(
                                "resync-under-way",
                                scope.text() + " is being copied",
                                "its result will be in GET /catamaran/v1/audit")
                        .toString());
    }

    private void tell(ResyncScope scope, Resynced end) {
        Map<String, String> details = new LinkedHashMap<>();
        if (end instanceof Resynced.Done done) {
            details.put("from", StatusReport.name(done.from()));
            details.put("to", StatusReport.name(done.to()));
            details.put("services", Integer.toString(done.services()));
            details.put("differing", Long.toString(done.differing()));
            details.put("written", Long.toString(done.written()));
            details.put("removed", Long.toString(done.removed()));
            details.put("problem", done.problem());
        } else if (end instanceof Resynced.Refused refused) {
            details.put("refused", refused.rule());
            details.put("evidence", refused.evidence());
        }
        LOG.info("resync scope=\"{}\" end={}", scope.text(), details);
        audit.tell(AuditNote.Kind.REPAIR, Optional.empty(), "resync " + scope.text(), details);
    }
}
