package dev.catamaran.tool.upgrade.impact;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.Client;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The evidence of how the running servers are used.
 *
 * @param content the stored configs with their MD5s, and the roles and permissions
 * @param authEnabled whether the servers enforce permissions
 * @param metrics the names of the metrics that a server exposes
 * @param counted the calls that the servers have counted, if an access log is lacking
 * @param missesCallers whether an access log is lacking
 * @param hasAdapter whether the target gets the plugin that serves the v1 and v2 routes on 3.2
 */
public record Usage(
        Map<ContentKey, String> content,
        List<LoggedCall> calls,
        List<Listener> listeners,
        boolean authEnabled,
        List<InstanceRecord> instances,
        List<ServiceRecord> services,
        List<Client> clients,
        Set<String> metrics,
        List<LoggedCall> counted,
        boolean missesCallers,
        boolean hasAdapter) {
    /** A client that listens to a config, with the namespace as the client spells it. */
    public record Listener(Client client, ConfigKey config) {}

    Usage withCalls(Predicate<LoggedCall> kept) {
        List<LoggedCall> some = calls.stream().filter(kept).toList();
        return new Usage(
                content,
                some,
                listeners,
                authEnabled,
                instances,
                services,
                clients,
                metrics,
                counted,
                missesCallers,
                hasAdapter);
    }

    /** The identifying fields of each stored row of this type. */
    Stream<List<String>> rows(ContentKey.Type type) {
        return content.keySet().stream()
                .filter(key -> key.type() == type)
                .map(key -> List.of(key.name().split(ConfigKey.SEPARATOR, -1)));
    }

    Stream<ConfigKey> configsIn(String namespace) {
        return rows(ContentKey.Type.CONFIG)
                .filter(row -> row.get(0).equals(namespace))
                .map(row -> new ConfigKey(namespace, row.get(1), row.get(2)));
    }

    /** The MD5 of the config with the same group and data ID in this namespace. */
    Optional<String> md5(String namespace, ConfigKey config) {
        List<String> fields = List.of(namespace, config.group(), config.dataId());
        return Optional.ofNullable(content.get(ContentKey.of(ContentKey.Type.CONFIG, fields)));
    }
}
