package dev.catamaran.server.web.admin;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.ops.AuditDesk;
import dev.catamaran.server.transition.AuditTrail;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What is on record, as this member has it. */
@RestController
@RequestMapping("/catamaran/v1")
final class AuditController {

    private static final MediaType LINES =
            new MediaType("application", "x-ndjson", StandardCharsets.UTF_8);

    /** More than a member keeps. */
    private static final int MOST = 10_000;

    private static final int MAX_NOTE_BYTES = 65_536;

    private final AuditTrail trail;
    private final AuditDesk desk;

    AuditController(AuditTrail trail, AuditDesk desk) {
        this.trail = requireNonNull(trail, "trail is null");
        this.desk = requireNonNull(desk, "desk is null");
    }

    /** Lines to be checked by their hashes, so they are answered to the letter. */
    @GetMapping("/audit")
    ResponseEntity<String> audit(
            @RequestParam(name = "after", defaultValue = "0") long after,
            @RequestParam(name = "limit", defaultValue = "1000") int limit) {
        int bounded = Math.max(1, Math.min(limit, MOST));
        String lines =
                trail.chain().after(Math.max(0, after), bounded).stream()
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
        return ResponseEntity.ok().contentType(LINES).body(lines);
    }

    @PostMapping("/internal/" + AuditDesk.PATH)
    CompletableFuture<ResponseEntity<String>> record(HttpServletRequest request)
            throws IOException {
        return desk.recordHere(request.getInputStream().readNBytes(MAX_NOTE_BYTES))
                .thenApply(
                        answer ->
                                ResponseEntity.status(answer.status())
                                        .contentType(MediaType.APPLICATION_JSON)
                                        .body(answer.json()));
    }
}
