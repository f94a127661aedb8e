package dev.catamaran.tool.live.nacos;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The persistent records in the 1.x store of Nacos 2.0.2 to 2.1, which clients may not see. */
public record StoreApi(Transport transport) {

    private static final String INSTANCE = "/v1/ns/upgrade/ops/instance";

    /**
     * The instances of a service.
     *
     * @param known instances that it may have. No list shows a disabled one, so each is asked for
     */
    public List<InstanceRecord> list(ServiceKey service, Collection<InstanceRecord> known)
            throws IOException {
        List<InstanceRecord> found =
                new ArrayList<>(
                        instances()
                                .list(
                                        service,
                                        inStore(
                                                ServerCall.get(INSTANCE + "/list")
                                                        .grouped(service))));
        found.removeIf(InstanceRecord::ephemeral);
        Set<InstanceKey> listed =
                found.stream().map(InstanceRecord::key).collect(Collectors.toSet());
        for (InstanceRecord instance : known) {
            if (!listed.contains(instance.key())) {
                unlisted(instance).ifPresent(found::add);
            }
        }
        return found;
    }

    /** The protection threshold and metadata of a service; the defaults if the store lacks it. */
    public ServiceRecord settings(ServiceKey service) throws IOException {
        ServerReply reply =
                transport.send(
                        inStore(ServerCall.get("/v1/ns/upgrade/ops/service").grouped(service)));
        if (!reply.isOk() && reply.text().contains("not found")) {
            return ServiceRecord.ofDefaults(service);
        }
        JsonNode json = reply.json();
        return ServiceRecord.of(
                service, (float) json.path("protectThreshold").asDouble(0), metadata(json));
    }

    private static Map<String, String> metadata(JsonNode json) {
        Map<String, String> metadata = new TreeMap<>();
        json.path("metadata").forEachEntry((name, value) -> metadata.put(name, value.asString("")));
        return metadata;
    }

    private Optional<InstanceRecord> unlisted(InstanceRecord instance) throws IOException {
        ServerReply reply = transport.send(inStore(instances().call("GET", INSTANCE, instance)));
        if (reply.status() == 404
                || (reply.status() == 500
                        && reply.text()
                                .matches(
                                        "(?s).*(no (service|ips|matched ip) |service not"
                                                + " found).*"))) {
            return Optional.empty();
        }
        JsonNode json = reply.json();
        return Optional.of(
                InstanceRecord.persistent(
                        instance.key(), json.path("weight").asDouble(1), false, metadata(json)));
    }

    private Instances instances() {
        return new Instances(transport);
    }

    private ServerCall inStore(ServerCall call) {
        return call.inQuery("ver", "v1");
    }
}
