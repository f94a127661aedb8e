package dev.catamaran.server.web.naming;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.server.client.Subscriber;
import dev.catamaran.server.client.UdpPush;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.ErrorCode;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.Generation;
import dev.catamaran.server.naming.InstanceListJson;
import dev.catamaran.server.naming.InstanceRules;
import dev.catamaran.server.naming.JsonFields;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.ServiceSnapshot;
import dev.catamaran.server.naming.ServiceSnapshot.Selection;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.web.Api;
import dev.catamaran.server.web.AsyncResponse;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

/** The calls about instances that v1 and v2 share, and the reads of v1 (spec: legacy-raft 8). */
@RestController
@RequestMapping("/nacos")
public final class InstanceController {
    private static final String V1 = "/v1/ns/instance";
    private static final String V2 = "/v2/ns/instance";
    private static final int BEAT_OK = 10_200;
    private static final int BEAT_NOT_FOUND = 20_404;

    private final NamingService naming;
    private final UdpPush udp;
    private final LongHold hold;

    InstanceController(NamingService naming, UdpPush udp, LongHold hold) {
        this.hold = hold;
        this.naming = naming;
        this.udp = udp;
    }

    private boolean isEphemeral(Params params) {
        return params.flag(naming.isEphemeralByDefault(), "ephemeral");
    }

    @PostMapping({V1, V2})
    void register(HttpServletRequest request, HttpServletResponse response) {
        Params params = new Params(request);
        InstanceRecord instance = params.instance(isEphemeral(params));
        answer(request, response, instance.ephemeral(), () -> naming.register(instance));
    }

    @PutMapping({V1, V2})
    void update(HttpServletRequest request, HttpServletResponse response) {
        Params params = new Params(request);
        Api api = Api.of(request);
        InstanceKey key = params.instanceKey();
        boolean named = isEphemeral(params);
        // Nacos 2.x edits the instance that is there, whichever kind the caller names
        boolean other =
                api.rules(naming.generation()) == Generation.V2
                        && naming.find(key, named).isEmpty()
                        && naming.find(key, !named).isPresent();
        InstanceRecord instance = params.instance(named != other);
        if ((api == Api.V2 || params.userAgent().isJava())
                && naming.find(key, instance.ephemeral()).isEmpty()) {
            throw BadRequest.illegal(
                    ErrorCode.INSTANCE_ERROR, "instance not exist: " + key.address());
        }
        answer(request, response, instance.ephemeral(), () -> naming.update(instance));
    }

    @DeleteMapping({V1, V2})
    void deregister(HttpServletRequest request, HttpServletResponse response) {
        Params params = new Params(request);
        boolean ephemeral = isEphemeral(params);
        InstanceKey key =
                ephemeral && !namesCluster(params)
                        ? naming.inAnyCluster(params.instanceKey())
                        : params.instanceKey();
        answer(request, response, ephemeral, () -> naming.deregister(key, ephemeral));
    }

    private static boolean namesCluster(Params params) {
        return params.find("clusterName", "cluster").isPresent();
    }

    private void answer(
            HttpServletRequest request,
            HttpServletResponse response,
            boolean ephemeral,
            Supplier<CompletableFuture<WriteResult>> write) {
        AsyncResponse.send(
                request,
                response,
                hold.execute(request, ephemeral, write).thenApply(Api.of(request)::written));
    }

    @PutMapping({V1 + "/beat", V2 + "/beat"})
    void beat(HttpServletRequest request, HttpServletResponse response) {
        beat(new Params(request), request, response);
    }

    /** The heartbeat of clients before 0.8. */
    @RequestMapping("/v1/ns/api/clientBeat")
    void oldBeat(HttpServletRequest request, HttpServletResponse response) {
        beat(new Params(request).renamed("dom", "serviceName"), request, response);
    }

    private void beat(Params params, HttpServletRequest request, HttpServletResponse response) {
        Optional<JsonFields> full =
                params.find("beat")
                        .map(json -> new JsonFields(Forms.object(json, "beat"), "beat."));
        Optional<InstanceRecord> declared = full.map(beat -> declared(params, beat));
        InstanceKey key = declared.map(InstanceRecord::key).orElseGet(params::instanceKey);
        if (!namesCluster(params) && full.map(beat -> beat.text("cluster")).orElse("").isEmpty()) {
            key = naming.inAnyCluster(key);
        }
        AsyncResponse.send(
                request, response, naming.beat(key, declared).thenApply(this::beatAnswer));
    }

    /** The instance of a full heartbeat. It has no enabled flag. */
    private static InstanceRecord declared(Params params, JsonFields beat) {
        String cluster =
                beat.text("cluster").isEmpty()
                        ? params.text("clusterName", "")
                        : beat.text("cluster");
        InstanceKey key =
                InstanceRules.key(
                        params.service(), beat.required("ip"), beat.requiredInt("port"), cluster);
        return InstanceRules.checked(
                new InstanceRecord(
                        key,
                        beat.number("weight", 1),
                        true,
                        true,
                        beat.flag("ephemeral", true),
                        beat.labels("metadata"),
                        "",
                        LegacyExtras.NONE));
    }

    private ResponseEntity<String> beatAnswer(NamingService.BeatResult result) {
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("clientBeatInterval", result.intervalMs());
        node.put("code", result.known() ? BEAT_OK : BEAT_NOT_FOUND);
        if (result.known() || naming.generation() == Generation.V2) {
            node.put("lightBeatEnabled", result.lightBeats());
        }
        return Responses.json(node);
    }

    @GetMapping(V1)
    ResponseEntity<String> show(HttpServletRequest request) {
        InstanceKey key = new Params(request).instanceKey();
        return Responses.json(detail(naming.view().entry(key.service()), key, naming.generation()));
    }

    /** The body of {@code GET /instance}. */
    public static ObjectNode detail(
            Optional<ServiceEntry> entry, InstanceKey key, Generation generation) {
        if (entry.isEmpty()) {
            throw BadRequest.notFound(
                    "no service " + key.service().grouped() + " found!", generation);
        }
        InstanceRecord found = entry.get().instances().get(key);
        if (found == null) {
            throw BadRequest.notFound("no matched ip found!", generation);
        }
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("service", key.service().grouped());
        node.put("ip", key.ip());
        node.put("port", key.port());
        node.put("clusterName", key.cluster());
        node.put("weight", found.weight());
        node.put("healthy", found.healthy());
        node.put("instanceId", found.instanceId());
        node.set("metadata", Forms.labels(found.metadata()));
        return node;
    }

    @GetMapping(V1 + "/list")
    ResponseEntity<String> list(HttpServletRequest request) {
        return list(new Params(request), request);
    }

    /** The list of clients before 0.8 and of DNS-F. */
    @RequestMapping("/v1/ns/api/srvIPXT")
    ResponseEntity<String> oldList(HttpServletRequest request) {
        return list(new Params(request).renamed("dom", "serviceName"), request);
    }

    private ResponseEntity<String> list(Params params, HttpServletRequest request) {
        ServiceSnapshot snapshot = naming.poll(params.service());
        int udpPort = params.whole("udpPort", 0);
        boolean pushed =
                udpPort > 0
                        && udp.subscribe(
                                snapshot,
                                selection(params).clusters(),
                                new Subscriber(
                                        requireNonNull(request.getRemoteAddr()),
                                        udpPort,
                                        params.agent(),
                                        params.text("app", "")),
                                params.text("clientIP", ""));
        // Nacos 2.x has every client poll seldom; one that waits for pushes in vain must not
        boolean seldom =
                pushed
                        || (snapshot.generation() == Generation.V2
                                && !(udpPort > 0
                                        && params.userAgent().takesUdpPush(naming.switches())));
        long cacheMs =
                naming.switches()
                        .whole(
                                seldom
                                        ? SwitchField.DEFAULT_PUSH_CACHE_MILLIS
                                        : SwitchField.DEFAULT_CACHE_MILLIS);
        return Responses.json(list(snapshot, params, cacheMs));
    }

    /** The body of {@code GET /instance/list}. */
    public static ObjectNode list(ServiceSnapshot snapshot, Params params, long cacheMs) {
        if (params.flag(false, "isCheck")
                && snapshot.generation() == Generation.V1
                && snapshot.hasInstancesIn(selection(params).clusters())) {
            return Forms.JSON.createObjectNode();
        }
        ObjectNode list =
                InstanceListJson.http(
                        snapshot, selection(params), cacheMs, System.currentTimeMillis());
        return list.has("env") ? list.put("env", params.text("env", "")) : list;
    }

    private static Selection selection(Params params) {
        return new Selection(
                Params.bounded("clusters", params.text("clusters", "")),
                params.flag(false, "healthyOnly"),
                params.userAgent().isJava());
    }
}
