package dev.catamaran.server.web.admin;

import static java.util.Objects.requireNonNull;

import dev.catamaran.legacyraft.shared.SwitchOrder.Objection;
import dev.catamaran.server.member.report.RealServers;
import dev.catamaran.server.ops.AuditDesk;
import dev.catamaran.server.ops.Callers;
import dev.catamaran.server.ops.OpsAnswer;
import dev.catamaran.server.ops.Reasons;
import dev.catamaran.server.stack.legacy.SwitchDesk;
import dev.catamaran.server.transition.AuditNote;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An operator's order to let real 1.4 servers leave the raft of 1.x. They do when every member of
 * the list shows them 1.4 or later, so it is given to each Catamaran member, and each looks first.
 */
@RestController
@RequestMapping("/catamaran/v1/legacy/switch")
final class LegacySwitchController {

    private static final Logger LOG = LoggerFactory.getLogger(LegacySwitchController.class);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** Long enough to give the order to each member by hand. */
    private static final Duration STANDS = Duration.ofMinutes(10);

    private final SwitchDesk desk;
    private final RealServers real;
    private final AuditDesk audit;

    LegacySwitchController(SwitchDesk desk, RealServers real, AuditDesk audit) {
        this.audit = requireNonNull(audit, "audit is null");
        this.desk = requireNonNull(desk, "desk is null");
        this.real = requireNonNull(real, "real is null");
    }

    @PostMapping
    ResponseEntity<String> order(
            @RequestParam(defaultValue = "false") boolean dryRun, HttpServletRequest request) {
        SwitchDesk.Look look = desk.look();
        List<Objection> objections = look.order().objections();
        if (!objections.isEmpty()) {
            ArrayNode reasons = JSON.createArrayNode();
            for (Objection one : objections) {
                reasons.addAll(Reasons.one(one.rule(), one.because(), one.advice()));
            }
            return json(OpsAnswer.REFUSED, reasons.toString());
        }
        if (!dryRun) {
            audit.tell(
                    AuditNote.Kind.ORDER,
                    Optional.of(Callers.of(request)),
                    "let Nacos 1.4 servers leave the raft of 1.x",
                    Map.of("servicesCompared", String.valueOf(look.compared())));
            real.showFor(STANDS);
            LOG.info("version-ordered-shown for={} compared={}", STANDS, look.compared());
        }
        ObjectNode answer = JSON.createObjectNode();
        answer.put("allowed", true).put("dryRun", dryRun).put("servicesCompared", look.compared());
        answer.put("versionShown", real.isOrdered());
        return json(OpsAnswer.OK, answer.toString());
    }

    /** Takes the order back; does nothing for servers that have left already. */
    @DeleteMapping
    ResponseEntity<String> takeBack(HttpServletRequest request) {
        audit.tell(
                AuditNote.Kind.ORDER,
                Optional.of(Callers.of(request)),
                "keep Nacos 1.4 servers on the raft of 1.x",
                Map.of());
        real.showFor(Duration.ZERO);
        return json(OpsAnswer.OK, "{\"versionShown\":false}");
    }

    private static ResponseEntity<String> json(int status, String body) {
        return ResponseEntity.status(status).contentType(MediaType.APPLICATION_JSON).body(body);
    }
}
