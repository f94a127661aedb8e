package dev.catamaran.server.web.admin;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.ops.Leadership;
import dev.catamaran.server.ops.OpsAnswer;
import dev.catamaran.server.ops.ProofDesk;
import dev.catamaran.server.proof.CopyDesk;
import dev.catamaran.server.transition.TransitionGroup;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What is compared in the background, for operators and between members. */
@RestController
@RequestMapping("/catamaran/v1")
final class ProofController {

    private static final byte[] NO_BODY = {};

    private final ProofDesk proofs;
    private final CopyDesk copies;
    private final Leadership leadership;
    private final TransitionGroup group;

    ProofController(
            ProofDesk proofs, CopyDesk copies, Leadership leadership, TransitionGroup group) {
        this.proofs = requireNonNull(proofs, "proofs is null");
        this.copies = requireNonNull(copies, "copies is null");
        this.leadership = requireNonNull(leadership, "leadership is null");
        this.group = requireNonNull(group, "group is null");
    }

    /** Which members hold something else than the others, as the one that decides has found. */
    @GetMapping("/copies")
    CompletableFuture<ResponseEntity<String>> compared() {
        return group.isLeader()
                ? CompletableFuture.completedFuture(comparedHere())
                : leadership
                        .forward("GET", "copies", NO_BODY)
                        .thenApply(answer -> json(answer.status(), answer.json()));
    }

    @GetMapping("/internal/copies")
    ResponseEntity<String> comparedHere() {
        return json(OpsAnswer.OK, proofs.copiesHere().toString());
    }

    /** The digests of this member's services, where they differ from those in the question. */
    @PostMapping("/internal/copy")
    ResponseEntity<String> digests(HttpServletRequest request) throws IOException {
        return copies.answer(request.getInputStream().readNBytes(CopyDesk.MAX_QUESTION_BYTES))
                .map(answer -> json(OpsAnswer.OK, answer))
                .orElseGet(() -> json(OpsAnswer.NOT_NOW, "{}"));
    }

    @GetMapping("/internal/copy")
    ResponseEntity<String> records(
            @RequestParam("stack") String stack, @RequestParam("service") String service) {
        return json(OpsAnswer.OK, copies.records(stack, service));
    }

    private static ResponseEntity<String> json(int status, String body) {
        return ResponseEntity.status(status).contentType(MediaType.APPLICATION_JSON).body(body);
    }
}
