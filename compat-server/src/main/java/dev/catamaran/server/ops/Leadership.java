package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Decision;
import dev.catamaran.judgement.Judge;
import dev.catamaran.judgement.Order;
import dev.catamaran.judgement.Reason;
import dev.catamaran.judgement.Verdict;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.transition.AgreedSettings;
import dev.catamaran.server.transition.AuditNote;
import dev.catamaran.server.transition.Caller;
import dev.catamaran.server.transition.EvidenceSource;
import dev.catamaran.server.transition.JudgementLoop;
import dev.catamaran.server.transition.TransitionGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What only the leader of the transition group can answer: orders and explanations. On any other
 * member the question goes to the leader, once; a leader that just lost its office says so and the
 * operator asks again.
 */
public final class Leadership {

    /** Where members send each other what only the leader can answer. */
    static final String INTERNAL = "/catamaran/v1/internal/";

    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** Longer than a confirmed proposal takes, shorter than an operator's patience. */
    private static final Duration FORWARD = Duration.ofSeconds(8);

    /** Longest that an order waits for the mirror. */
    private static final Duration PREPARE = Duration.ofSeconds(3);

    /** What it can mean that this member knows of no leader. */
    private static final String NO_LEADER =
            "no majority of the members runs, an election is under way, or the group of this member"
                    + " has stopped (its status and logs/catamaran.log say why)";

    private static final byte[] NO_BODY = {};

    private final TransitionGroup group;
    private final JudgementLoop loop;
    private final Mirror mirror;
    private final EvidenceSource evidence;
    private final AgreedSettings settings;
    private final MemberClient client;
    private final AuditDesk audit;

    /**
     * A desk.
     *
     * @param group says who leads
     * @param loop judges orders where this member leads
     * @param mirror catches up before a move
     * @param evidence what this member sees
     * @param settings what the judge goes by
     * @param client reaches the leader
     * @param audit takes orders on record before they are judged
     */
    public Leadership(
            TransitionGroup group,
            JudgementLoop loop,
            Mirror mirror,
            EvidenceSource evidence,
            AgreedSettings settings,
            MemberClient client,
            AuditDesk audit) {
        this.group = requireNonNull(group, "group is null");
        this.loop = requireNonNull(loop, "loop is null");
        this.mirror = requireNonNull(mirror, "mirror is null");
        this.evidence = requireNonNull(evidence, "evidence is null");
        this.settings = requireNonNull(settings, "settings is null");
        this.client = requireNonNull(client, "client is null");
        this.audit = requireNonNull(audit, "audit is null");
    }

    /** An order, wherever the leader is. */
    public CompletableFuture<OpsAnswer> order(OrderJson.Kind kind, byte[] body, Caller caller) {
        try {
            OrderJson.read(kind, body);
        } catch (IllegalArgumentException illegal) {
            return CompletableFuture.completedFuture(illegal(illegal));
        }
        return group.isLeader()
                ? orderHere(kind, body, caller)
                : forward("POST", kind.path() + "?" + Callers.query(caller), body);
    }

    /** An order that this member itself must judge; it is on record before it is. */
    public CompletableFuture<OpsAnswer> orderHere(OrderJson.Kind kind, byte[] body, Caller caller) {
        Order order;
        try {
            Order sent = OrderJson.read(kind, body);
            order = caller.proved() ? OrderNotes.givenBy(sent, caller.name()) : sent;
        } catch (IllegalArgumentException illegal) {
            return CompletableFuture.completedFuture(illegal(illegal));
        }
        LOG.info("order={} members-epoch={}", order, group.applied().upgrade().epoch());
        if (!OrderNotes.counts(order)) {
            return judged(order);
        }
        Caller named = Callers.named(caller, OrderNotes.by(order));
        return audit.ordered(named, OrderNotes.what(order), OrderNotes.details(order))
                .thenCompose(
                        recorded ->
                                recorded
                                        ? prepared(order).thenCompose(any -> judged(order))
                                        : CompletableFuture.completedFuture(notOnRecord()));
    }

    /** What the mirror copies before a fence, clients need not wait for behind it. */
    private CompletableFuture<Void> prepared(Order order) {
        if (!(order instanceof Order.MoveTo)) {
            return CompletableFuture.completedFuture(null);
        }
        // the second time for what came during the first
        return mirror.catchUp()
                .thenCompose(first -> mirror.catchUp())
                .completeOnTimeout(null, PREPARE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** What every order gets that could not be put on record. */
    static OpsAnswer notOnRecord() {
        return noLeader("no majority recorded the order, so it was not followed");
    }

    private CompletableFuture<OpsAnswer> judged(Order order) {
        return loop.order(order)
                .handle(
                        (decision, failure) -> {
                            if (failure != null) {
                                return notDecided(failure);
                            }
                            if (OrderNotes.counts(order) && !OrderNotes.moves(decision)) {
                                audit.tell(
                                        AuditNote.Kind.DECISION,
                                        Optional.empty(),
                                        "on the order to " + OrderNotes.what(order),
                                        OrderNotes.details(decision));
                            }
                            return decided(decision);
                        });
    }

    public static OpsAnswer illegal(IllegalArgumentException illegal) {
        return new OpsAnswer(
                OpsAnswer.ILLEGAL,
                Reasons.one(
                                "bad-order",
                                String.valueOf(illegal.getMessage()),
                                "send the order as docs/members/admin-api.md shows it")
                        .toString());
    }

    private OpsAnswer decided(Decision decision) {
        if (decision.verdict() == Verdict.REFUSED) {
            return new OpsAnswer(OpsAnswer.REFUSED, reasons(decision.because()));
        }
        ObjectNode node = JSON.createObjectNode();
        node.put("verdict", decision.verdict().name());
        node.put("phase", decision.next().phase().name());
        node.put("epoch", decision.next().epoch());
        node.put("held", decision.next().held());
        node.set(
                "because",
                Reasons.json(decision.because(), loop.nowMs(), System.currentTimeMillis()));
        return new OpsAnswer(OpsAnswer.OK, node.toString());
    }

    private static OpsAnswer notDecided(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof JudgementLoop.NotLeading) {
            return noLeader(String.valueOf(cause.getMessage()));
        }
        return new OpsAnswer(
                OpsAnswer.UNKNOWN,
                Reasons.one(
                                "outcome-unknown",
                                "the order was proposed, but its outcome is unknown: " + cause,
                                "look at /catamaran/v1/status before you repeat it")
                        .toString());
    }

    /** Why the cluster stays where it is, as the leader sees it. */
    public CompletableFuture<OpsAnswer> explain() {
        return group.isLeader()
                ? CompletableFuture.completedFuture(explainHere())
                : forward("GET", "explain", NO_BODY)
                        .thenApply(
                                answer ->
                                        answer.status() == OpsAnswer.OK
                                                        || answer.status() == OpsAnswer.NOT_NOW
                                                ? answer
                                                : explainHere());
    }

    /** Why the cluster stays where it is, as this member sees it. */
    public OpsAnswer explainHere() {
        List<Reason> reasons =
                Judge.explain(
                        group.applied().upgrade(),
                        loop.memory(),
                        settings.now(),
                        evidence.cluster(),
                        evidence.mirror());
        return new OpsAnswer(OpsAnswer.OK, reasons(reasons));
    }

    /** Asks the leader; on trouble the answer says so. */
    public CompletableFuture<OpsAnswer> forward(String method, String path, byte[] body) {
        Optional<String> leader = group.leader();
        if (leader.isEmpty()) {
            return CompletableFuture.completedFuture(noLeader(NO_LEADER));
        }
        return client.send(method, leader.get(), INTERNAL + path, "application/json", body, FORWARD)
                .handle(
                        (response, failure) ->
                                failure == null
                                        ? new OpsAnswer(response.status(), response.text())
                                        : notForwarded(leader.get(), failure));
    }

    private static OpsAnswer notForwarded(String leader, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof MemberClient.NotSentException) {
            return noLeader("the leader " + leader + " is not reached");
        }
        return new OpsAnswer(
                OpsAnswer.UNKNOWN,
                Reasons.one(
                                "outcome-unknown",
                                "the leader " + leader + " did not answer: " + cause,
                                "look at /catamaran/v1/status before you repeat it")
                        .toString());
    }

    private static OpsAnswer noLeader(String evidence) {
        return new OpsAnswer(
                OpsAnswer.NOT_NOW,
                Reasons.one(
                                "no-leader",
                                "nobody decides now: " + evidence,
                                "start a majority of the members, or ask again in a second")
                        .toString());
    }

    private String reasons(List<Reason> reasons) {
        return Reasons.json(reasons, loop.nowMs(), System.currentTimeMillis()).toString();
    }
}
