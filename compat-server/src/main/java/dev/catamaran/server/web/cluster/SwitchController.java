package dev.catamaran.server.web.cluster;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v1.SwitchesJson;
import dev.catamaran.server.ops.AuditDesk;
import dev.catamaran.server.ops.Callers;
import dev.catamaran.server.ops.ClusterSwitches;
import dev.catamaran.server.ops.FinalizeSwitch;
import dev.catamaran.server.ops.OpsAnswer;
import dev.catamaran.server.ops.StatusReport;
import dev.catamaran.server.ops.UpgradeMetrics;
import dev.catamaran.server.transition.AuditNote;
import dev.catamaran.server.transition.Caller;
import dev.catamaran.server.web.Envelope;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The cluster's switches in the forms of both generations (spec: legacy-raft 8.6). */
@RestController
final class SwitchController {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final MediaType TEXT = new MediaType("text", "plain", StandardCharsets.UTF_8);
    private static final MediaType JSON_TYPE =
            new MediaType("application", "json", StandardCharsets.UTF_8);

    private final StatusReport report;
    private final UpgradeMetrics metrics;
    private final FinalizeSwitch finalizeSwitch;
    private final ClusterSwitches clusterSwitches;
    private final AuditDesk audit;

    SwitchController(
            StatusReport report,
            UpgradeMetrics metrics,
            FinalizeSwitch finalizeSwitch,
            ClusterSwitches clusterSwitches,
            AuditDesk audit) {
        this.report = requireNonNull(report, "report is null");
        this.metrics = requireNonNull(metrics, "metrics is null");
        this.finalizeSwitch = requireNonNull(finalizeSwitch, "finalizeSwitch is null");
        this.clusterSwitches = requireNonNull(clusterSwitches, "clusterSwitches is null");
        this.audit = requireNonNull(audit, "audit is null");
    }

    @GetMapping({"/nacos/v1/ns/operator/switches", "/nacos/v1/ns/ops/switches"})
    ResponseEntity<String> switches() {
        return report.phaseKnown()
                ? answer(OpsAnswer.OK, JSON_TYPE, json())
                : answer(phaseUnknown());
    }

    @GetMapping({"/nacos/v2/ns/operator/switches", "/nacos/v2/ns/ops/switches"})
    ResponseEntity<String> switches2() {
        return report.phaseKnown() ? Envelope.v2(json()) : in2(phaseUnknown());
    }

    /** Every switch, also those that nobody has set; the one of the upgrade as the phase has it. */
    private String json() {
        SwitchRecord known = clusterSwitches.all();
        SortedMap<SwitchField, String> all = new TreeMap<>();
        for (SwitchField field : SwitchField.values()) {
            all.put(field, known.text(field));
        }
        all.put(SwitchField.DOUBLE_WRITE_ENABLED, Boolean.toString(metrics.doubleWriteEnabled()));
        ObjectNode json =
                (ObjectNode)
                        JSON.readTree(SwitchesJson.encode(new SwitchRecord(all, known.others())));
        for (SwitchField field : SwitchField.values()) {
            if (field.kind() == SwitchField.Kind.TEXT && known.text(field).isEmpty()) {
                json.putNull(field.jsonName());
            }
        }
        return json.toString();
    }

    @PutMapping({"/nacos/v1/ns/operator/switches", "/nacos/v1/ns/ops/switches"})
    CompletableFuture<ResponseEntity<String>> change(
            @RequestParam("entry") String entry,
            @RequestParam("value") String value,
            @RequestParam(name = "debug", defaultValue = "false") boolean debug,
            @RequestParam(name = "dryRun", defaultValue = "false") boolean dryRun,
            HttpServletRequest request) {
        return changed(entry, value, debug, dryRun, Callers.of(request))
                .thenApply(SwitchController::answer);
    }

    @PutMapping({"/nacos/v2/ns/operator/switches", "/nacos/v2/ns/ops/switches"})
    CompletableFuture<ResponseEntity<String>> change2(
            @RequestParam("entry") String entry,
            @RequestParam("value") String value,
            @RequestParam(name = "debug", defaultValue = "false") boolean debug,
            @RequestParam(name = "dryRun", defaultValue = "false") boolean dryRun,
            HttpServletRequest request) {
        return changed(entry, value, debug, dryRun, Callers.of(request))
                .thenApply(SwitchController::in2);
    }

    private CompletableFuture<OpsAnswer> changed(
            String entry, String value, boolean debug, boolean dryRun, Caller caller) {
        if (!report.phaseKnown()) {
            return CompletableFuture.completedFuture(phaseUnknown());
        }
        if (!ClusterSwitches.has(entry)) {
            return finalizeSwitch.change(entry, value, debug, dryRun, caller);
        }
        OpsAnswer ok = new OpsAnswer(OpsAnswer.OK, "ok");
        Optional<OpsAnswer> refusal = clusterSwitches.refusal(entry, value);
        if (refusal.isPresent() || dryRun) {
            return CompletableFuture.completedFuture(refusal.orElse(ok));
        }
        audit.tell(
                AuditNote.Kind.ORDER,
                Optional.of(caller),
                debug ? "set a switch on one member" : "set a switch",
                Map.of("entry", entry, "value", value));
        if (debug) {
            clusterSwitches.changeLocally(entry, value);
            return CompletableFuture.completedFuture(ok);
        }
        return clusterSwitches.change(entry, value);
    }

    /** Whoever reads switches or {@code ok} here acts on them; a guess would be worse than none. */
    private OpsAnswer phaseUnknown() {
        return report.phaseUnknown(OpsAnswer.NOT_NOW);
    }

    private static ResponseEntity<String> answer(OpsAnswer said) {
        return answer(said.status(), said.json().startsWith("[") ? JSON_TYPE : TEXT, said.json());
    }

    private static ResponseEntity<String> answer(int status, MediaType type, String body) {
        return ResponseEntity.status(status).contentType(type).body(body);
    }

    private static ResponseEntity<String> in2(OpsAnswer said) {
        return said.status() == OpsAnswer.OK
                ? Envelope.v2(Envelope.text(said.json()))
                : Envelope.v2Failed(
                        said.status(), Envelope.SERVER_ERROR, "server error", said.json());
    }
}
