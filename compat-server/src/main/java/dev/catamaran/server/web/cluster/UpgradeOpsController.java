package dev.catamaran.server.web.cluster;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.ops.Leadership;
import dev.catamaran.server.ops.OpsAnswer;
import dev.catamaran.server.ops.StatusReport;
import dev.catamaran.server.ops.UpgradeMetrics;
import dev.catamaran.server.transition.TransitionGroup;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** What real 2.0 and 2.1 servers offer for their upgrade, with a safe meaning. */
@RestController
final class UpgradeOpsController {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final MediaType TEXT = new MediaType("text", "plain", StandardCharsets.UTF_8);
    private static final MediaType JSON_TYPE =
            new MediaType("application", "json", StandardCharsets.UTF_8);
    private static final byte[] NO_BODY = {};

    private final StatusReport report;
    private final UpgradeMetrics metrics;
    private final Leadership leadership;
    private final TransitionGroup group;
    private final Mirror mirror;

    UpgradeOpsController(
            StatusReport report,
            UpgradeMetrics metrics,
            Leadership leadership,
            TransitionGroup group,
            Mirror mirror) {
        this.report = requireNonNull(report, "report is null");
        this.metrics = requireNonNull(metrics, "metrics is null");
        this.leadership = requireNonNull(leadership, "leadership is null");
        this.group = requireNonNull(group, "group is null");
        this.mirror = requireNonNull(mirror, "mirror is null");
    }

    /** Text in either form, as real servers label it. */
    @GetMapping("/nacos/v1/ns/upgrade/ops/metrics")
    CompletableFuture<ResponseEntity<String>> metrics(
            @RequestParam(name = "json", defaultValue = "false") boolean json) {
        if (!report.phaseKnown()) {
            return CompletableFuture.completedFuture(phaseUnknown());
        }
        return tasks().thenApply(metrics::values)
                .thenApply(
                        values ->
                                answer(
                                        OpsAnswer.OK,
                                        TEXT,
                                        json
                                                ? UpgradeMetrics.json(values)
                                                : UpgradeMetrics.text(values)));
    }

    /** What the mirror has left to do, wherever it runs; 0 where nobody can tell. */
    private CompletableFuture<Long> tasks() {
        if (group.isLeader() || group.leader().isEmpty()) {
            return CompletableFuture.completedFuture(mirror.status().lagServices());
        }
        return leadership
                .forward("GET", "mirror", NO_BODY)
                .thenApply(
                        answer -> {
                            try {
                                return JSON.readTree(answer.json()).path("lagServices").asLong(0);
                            } catch (JacksonException notJson) {
                                return 0L;
                            }
                        });
    }

    /** Whoever reads figures or {@code ok} here acts on them; a guess would be worse than none. */
    private ResponseEntity<String> phaseUnknown() {
        OpsAnswer unknown = report.phaseUnknown(OpsAnswer.NOT_NOW);
        return answer(unknown.status(), JSON_TYPE, unknown.json());
    }

    private static ResponseEntity<String> answer(int status, MediaType type, String body) {
        return ResponseEntity.status(status).contentType(type).body(body);
    }
}
