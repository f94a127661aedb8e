package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.RaftPicture;
import dev.catamaran.server.member.identity.SameMember;
import dev.catamaran.server.scale.ScalePlan;
import dev.catamaran.server.scale.ScalePlan.Steps;
import dev.catamaran.server.scale.Scene;
import dev.catamaran.server.transition.AuditNote;
import dev.catamaran.server.transition.Caller;
import dev.catamaran.server.transition.TransitionGroup;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes orders to let a member come or go. It writes the lists and moves leaders; who votes follows
 * the lists by itself. The leader of the transition group does it, so two orders cannot cross.
 */
public final class ScaleDesk {

    /** Path below {@code /catamaran/v1/} and {@code /catamaran/v1/internal/}. */
    public static final String PATH = "members";

    /** Where members tell each other of their lists, and write into them. */
    static final String SEAT = Leadership.INTERNAL + "seat";

    private static final String RAFT = "/nacos/v1/core/ops/raft";
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** All steps together take less than a member waits for the leader's answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final int OK = 200;

    /** The group whose leader carries out orders. */
    private static final String DECIDES = "catamaran_transition";

    private final SceneReader scenes;
    private final MemberDirectory members;
    private final MemberClient client;
    private final TransitionGroup group;
    private final Leadership leadership;
    private final AuditDesk audit;
    private final Turn turn = new Turn();

    /**
     * A desk.
     *
     * @param members who is listed, and what they say of their groups
     * @param own this member's own list
     * @param client reaches the members
     * @param group says who carries orders out
     * @param leadership reaches that member
     * @param audit takes orders on record
     */
    public ScaleDesk(
            MemberDirectory members,
            SeatDesk own,
            MemberClient client,
            TransitionGroup group,
            Leadership leadership,
            AuditDesk audit) {
        this.scenes = new SceneReader(members, own, client);
        this.members = requireNonNull(members, "members is null");
        this.client = requireNonNull(client, "client is null");
        this.group = requireNonNull(group, "group is null");
        this.leadership = requireNonNull(leadership, "leadership is null");
        this.audit = requireNonNull(audit, "audit is null");
    }

    /** How the lists and groups stand. */
    public CompletableFuture<OpsAnswer> look() {
        return scenes.read(Optional.empty())
                .thenApply(scene -> new OpsAnswer(OK, ScaleJson.scene(scene).toString()));
    }

    /** An order, wherever the leader is. */
    public CompletableFuture<OpsAnswer> order(byte[] body, Caller caller) {
        try {
            ScaleJson.read(body);
        } catch (IllegalArgumentException illegal) {
            return done(Leadership.illegal(illegal));
        }
        return group.isLeader()
                ? orderHere(body, caller)
                : leadership.forward("POST", PATH + "?" + Callers.query(caller), body);
    }

    /** An order that this member itself carries out; it is on record before it does. */
    public CompletableFuture<OpsAnswer> orderHere(byte[] body, Caller caller) {
        ScaleJson.Wanted wanted;
        try {
            wanted = ScaleJson.read(body);
        } catch (IllegalArgumentException illegal) {
            return done(Leadership.illegal(illegal));
        }
        if (!wanted.dryRun() && group.applied().upgrade().phase() == Phase.FENCED) {
            return done(
                    new OpsAnswer(
                            OpsAnswer.NOT_NOW,
                            Reasons.one(
                                            "switch-under-way",
                                            "a switch between the stacks is in progress",
                                            "it ends within seconds; order this again then")
                                    .toString()));
        }
        return wanted.dryRun()
                ? decided(wanted, caller)
                // two that both saw settled lists would each change them, and nobody take either
                : turn.take(() -> decided(wanted, caller)).orElseGet(ScaleDesk::notYourTurn);
    }

    private static CompletableFuture<OpsAnswer> notYourTurn() {
        return done(
                new OpsAnswer(
                        OpsAnswer.REFUSED,
                        Reasons.one(
                                        "lists-not-settled",
                                        "another change of members is in progress",
                                        "end the last change first: GET /catamaran/v1/members says"
                                                + " what it waits for")
                                .toString()));
    }

    private CompletableFuture<OpsAnswer> decided(ScaleJson.Wanted wanted, Caller caller) {
        // names are looked up on the caller's thread, not on that of the answers
        Optional<String> twoNames =
                SameMember.findIn(members.addresses(), List.of(wanted.member()));
        return scenes.read(Optional.of(wanted.member()))
                .thenCompose(
                        scene -> {
                            ScalePlan plan = plan(wanted, scene);
                            boolean unknown =
                                    wanted.comes()
                                            || (plan instanceof ScalePlan.Refused refused
                                                    && refused.rule().equals("no-such-member"));
                            return decided(
                                    wanted,
                                    twoNames.filter(same -> unknown)
                                            .map(ScalePlan::listedAlready)
                                            .orElse(plan),
                                    caller);
                        });
    }

    private static ScalePlan plan(ScaleJson.Wanted wanted, Scene scene) {
        return wanted.comes()
                ? ScalePlan.join(wanted.member(), scene)
                : ScalePlan.leave(wanted.member(), scene);
    }

    private CompletableFuture<OpsAnswer> decided(
            ScaleJson.Wanted wanted, ScalePlan plan, Caller caller) {
        if (plan instanceof ScalePlan.Refused refused) {
            return done(
                    new OpsAnswer(
                            OpsAnswer.REFUSED,
                            Reasons.one(refused.rule(), refused.evidence(), refused.change())
                                    .toString()));
        }
        Steps steps = (Steps) plan;
        if (wanted.dryRun()) {
            return done(new OpsAnswer(OK, ScaleJson.steps(steps, true, List.of()).toString()));
        }
        return audit.ordered(
                        Callers.named(caller, wanted.by()),
                        wanted.text(),
                        Map.of("reason", wanted.reason()))
                .thenCompose(
                        recorded ->
                                recorded
                                        ? carryOut(wanted, steps)
                                        : done(Leadership.notOnRecord()));
    }

    private CompletableFuture<OpsAnswer> carryOut(ScaleJson.Wanted wanted, Steps steps) {
        List<String> troubles = new CopyOnWriteArrayList<>();
        // whoever decides next takes orders, too: it must find the lists changed already
        List<String> last = steps.handsOver().stream().filter(DECIDES::equals).toList();
        List<String> first = steps.handsOver().stream().filter(led -> !last.contains(led)).toList();
        CompletableFuture<Void> end = each(first, led -> handOver(led, steps.heir(), troubles));
        end = end.thenCompose(moved -> each(steps.writers(), one -> write(one, wanted, troubles)));
        end = end.thenCompose(all -> each(last, led -> handOver(led, steps.heir(), troubles)));
        end =
                end.thenCompose(
                        written ->
                                each(
                                        steps.leftover(),
                                        counted ->
                                                command(
                                                        counted,
                                                        "removePeer",
                                                        wanted.member(),
                                                        troubles)));
        return end.thenApply(
                all -> {
                    audit.tell(
                            AuditNote.Kind.REPAIR,
                            Optional.empty(),
                            wanted.text(),
                            Map.of("lists", steps.writers().toString(), "troubles", "" + troubles));
                    return new OpsAnswer(OK, ScaleJson.steps(steps, false, troubles).toString());
                });
    }

    private static CompletableFuture<Void> each(
            List<String> all, Function<String, CompletableFuture<Void>> step) {
        return CompletableFuture.allOf(all.stream().map(step).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> handOver(
            String led, Optional<String> heir, List<String> troubles) {
        return command(led, "transferLeader", heir.orElseThrow(), troubles);
    }

    /** The command finds its way to the group's leader. */
    private CompletableFuture<Void> command(
            String raftGroup, String command, String member, List<String> troubles) {
        ObjectNode body = JSON.createObjectNode();
        body.put("groupId", raftGroup).put("command", command);
        body.put("value", RaftPicture.peer(member));
        return told(
                members.self(),
                RAFT,
                JSON.writeValueAsBytes(body),
                command + " in " + raftGroup,
                troubles);
    }

    private CompletableFuture<Void> write(
            String member, ScaleJson.Wanted wanted, List<String> troubles) {
        String body =
                "{\"" + (wanted.comes() ? "join" : "leave") + "\":\"" + wanted.member() + "\"}";
        return told(
                member,
                SEAT,
                body.getBytes(StandardCharsets.UTF_8),
                "the list of " + member,
                troubles);
    }

    private CompletableFuture<Void> told(
            String member, String path, byte[] body, String what, List<String> troubles) {
        return client.send("POST", member, path, "application/json", body, PATIENCE)
                .handle(
                        (answer, failure) -> {
                            String why = failure == null ? trouble(answer) : failure.getMessage();
                            if (!String.valueOf(why).isEmpty()) {
                                troubles.add(what + ": " + why);
                            }
                            return null;
                        });
    }

    /** Commands on groups fail with status 200 and a code inside. */
    private static String trouble(MemberResponse answer) {
        return answer.hasCode(OK) ? "" : answer.text().strip();
    }

    private static CompletableFuture<OpsAnswer> done(OpsAnswer answer) {
        return CompletableFuture.completedFuture(answer);
    }
}
