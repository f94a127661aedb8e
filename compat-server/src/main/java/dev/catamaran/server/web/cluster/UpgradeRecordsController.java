package dev.catamaran.server.web.cluster;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Generation;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.ServiceSnapshot;
import dev.catamaran.server.web.AccessFilter;
import dev.catamaran.server.web.Responses;
import dev.catamaran.server.web.naming.InstanceController;
import dev.catamaran.server.web.naming.ServiceController;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RestController;

/**
 * The calls by which operators of a real 2.0 or 2.1 server look into one of its two models, and
 * write past the other (spec: upgrade-machinery 11). Reads answer from this member's copy of the
 * stack that is named; writes to one stack alone are what the mirror is there to prevent.
 */
@RestController
@RequestMapping("/nacos/v1/ns/upgrade/ops")
final class UpgradeRecordsController {

    private final StackTables stacks;

    UpgradeRecordsController(StackTables stacks) {
        this.stacks = requireNonNull(stacks, "stacks is null");
    }

    /** Real servers take anything but {@code v2} for the 1.x model, and nothing for v2. */
    private RegistryTable table(Params params) {
        boolean jraft = params.text("ver", "v2").equals("v2");
        return stacks.table(jraft ? Stack.JRAFT : Stack.LEGACY);
    }

    @GetMapping("/service")
    ResponseEntity<String> service(HttpServletRequest request) {
        Params params = new Params(request);
        return Responses.json(
                AccessFilter.withoutSecrets(
                        request,
                        ServiceController.detail(
                                found(table(params), params.service()), Generation.V1)));
    }

    private static ServiceEntry found(RegistryTable table, ServiceKey key) {
        return table.entry(key)
                .orElseThrow(
                        () -> BadRequest.notFound("service " + key.grouped() + " is not found!"));
    }

    @GetMapping("/service/list")
    ResponseEntity<String> services(HttpServletRequest request) {
        Params params = new Params(request);
        return Responses.json(
                ServiceController.list(table(params).entries().keySet(), params, Generation.V1));
    }

    @RequestMapping("/service/names")
    ResponseEntity<String> names(HttpServletRequest request) {
        Params params = new Params(request);
        return Responses.json(ServiceController.names(table(params).entries().keySet(), params));
    }

    @GetMapping("/instance")
    ResponseEntity<String> instance(HttpServletRequest request) {
        Params params = new Params(request);
        InstanceKey key = params.instanceKey();
        return Responses.json(
                InstanceController.detail(table(params).entry(key.service()), key, Generation.V1));
    }

    @GetMapping("/instance/list")
    ResponseEntity<String> instances(HttpServletRequest request) {
        Params params = new Params(request);
        ServiceKey key = params.service();
        ServiceSnapshot snapshot =
                new ServiceSnapshot(key, table(params).entry(key), Generation.V1, true);
        return Responses.json(
                InstanceController.list(
                        snapshot,
                        params,
                        SwitchRecord.DEFAULTS.whole(SwitchField.DEFAULT_CACHE_MILLIS)));
    }

    @RequestMapping(
            path = "/service",
            method = {RequestMethod.POST, RequestMethod.PUT, RequestMethod.DELETE})
    ResponseEntity<String> writeService() {
        return refused("/nacos/v1/ns/service");
    }

    @RequestMapping(
            path = "/instance",
            method = {RequestMethod.POST, RequestMethod.PUT, RequestMethod.DELETE})
    ResponseEntity<String> writeInstance() {
        return refused("/nacos/v1/ns/instance");
    }

    private static ResponseEntity<String> refused(String instead) {
        throw BadRequest.notServed(
                "a write to one stack alone would make the two differ; nothing was changed. Use "
                        + instead
                        + ", which writes the primary, and the mirror carries it over");
    }
}
