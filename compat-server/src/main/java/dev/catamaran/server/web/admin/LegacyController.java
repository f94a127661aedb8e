package dev.catamaran.server.web.admin;

import static java.util.Objects.requireNonNull;

import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.report.RealServers;
import dev.catamaran.server.ops.AuditDesk;
import dev.catamaran.server.ops.Callers;
import dev.catamaran.server.ops.DeleteConfirmation;
import dev.catamaran.server.ops.Leadership;
import dev.catamaran.server.ops.OpsAnswer;
import dev.catamaran.server.stack.legacy.LegacyStack;
import dev.catamaran.server.transition.AuditNote;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** This member in the 1.x raft, and what a leader wants deleted there that was held back. */
@RestController
@RequestMapping("/catamaran/v1/legacy")
final class LegacyController {

    private static final Logger LOG = LoggerFactory.getLogger(LegacyController.class);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** Keys that are named; the rest is counted. */
    private static final int MAX_NAMED = 100;

    private static final int MAX_BODY = 1_024;

    private final LegacyStack stack;
    private final MemberDirectory members;
    private final RealServers real;
    private final AuditDesk audit;

    LegacyController(
            LegacyStack stack, MemberDirectory members, RealServers real, AuditDesk audit) {
        this.audit = requireNonNull(audit, "audit is null");
        this.stack = requireNonNull(stack, "stack is null");
        this.members = requireNonNull(members, "members is null");
        this.real = requireNonNull(real, "real is null");
    }

    @GetMapping
    ResponseEntity<String> show() {
        ObjectNode node = JSON.createObjectNode();
        node.put("rules", stack.rules().name().toLowerCase(Locale.ROOT));
        node.put("runs", stack.state().isPresent());
        stack.state().ifPresent(state -> describe(node, state));
        Optional<String> snapshotFrom = stack.awaitsSnapshotFrom();
        node.put("awaitsSnapshot", snapshotFrom.isPresent());
        node.put("snapshotFrom", snapshotFrom.orElse(""));
        node.put("writtenAgain", stack.writtenAgain());
        node.put("detail", stack.status().detail());
        ObjectNode others = node.putObject("members");
        members.members().stream()
                .filter(member -> !member.self())
                .forEach(
                        member ->
                                others.put(
                                        member.address(),
                                        member.legacy().name().toLowerCase(Locale.ROOT)));
        node.put("versionOrdered", real.isOrdered());
        return json(OpsAnswer.OK, node);
    }

    private static void describe(ObjectNode node, MemberState state) {
        RaftPeer peer = state.peer();
        node.put("role", peer.state().name()).put("term", peer.term());
        node.put("leader", state.leader().orElse("")).put("leaderIsReal", state.followsReal());
        node.put("takesWrites", state.isServing());
        node.put("keys", state.held().datums().size());
        SortedSet<String> held = state.heldBack();
        node.put("heldBackCount", held.size());
        ArrayNode named = node.putArray("heldBack");
        held.stream().limit(MAX_NAMED).forEach(named::add);
    }

    /** What a real leader's beats do not list any more goes, on this member. */
    @PostMapping("/allow-deletes")
    ResponseEntity<String> allow(HttpServletRequest request) throws IOException {
        DeleteConfirmation.Word word;
        try {
            word = DeleteConfirmation.Word.read(request.getInputStream().readNBytes(MAX_BODY));
        } catch (IllegalArgumentException illegal) {
            return json(Leadership.illegal(illegal));
        }
        int held = stack.state().map(state -> state.heldBack().size()).orElse(0);
        Optional<OpsAnswer> refusal = word.refusal(held, "/catamaran/v1/legacy");
        audit.tell(
                AuditNote.Kind.ORDER,
                Optional.of(Callers.named(Callers.of(request), word.by())),
                (refusal.isEmpty() ? "" : "refused: ")
                        + "allow deletions that the 1.x raft holds back on this member",
                word.details(held));
        if (refusal.isPresent()) {
            return json(refusal.get());
        }
        stack.allowDeletes(held);
        LOG.info("legacy-deletes-allowed held={}", held);
        return json(OpsAnswer.OK, JSON.createObjectNode().put("allowed", held));
    }

    private static ResponseEntity<String> json(OpsAnswer answer) {
        return ResponseEntity.status(answer.status())
                .contentType(MediaType.APPLICATION_JSON)
                .body(answer.json());
    }

    private static ResponseEntity<String> json(int status, ObjectNode node) {
        return ResponseEntity.status(status)
                .contentType(MediaType.APPLICATION_JSON)
                .body(node.toString());
    }
}
