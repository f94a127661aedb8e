package dev.catamaran.tool.bridge.sync;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.live.nacos.Namespaces;
import dev.catamaran.tool.model.config.Namespace;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Declares the old cluster's namespaces in the new one, so that its console shows them. */
final class NamespaceCopier {

    private final BridgeContext context;
    private final Set<String> handled = new HashSet<>(Set.of(ServiceKey.DEFAULT_NAMESPACE));

    NamespaceCopier(BridgeContext context) {
        this.context = context;
    }

    void copy() {
        ClusterPair pair = context.pair();
        if (handled.containsAll(pair.namespaces())
                || !pair.older().hold().isAnswering()
                || !pair.newer().hold().isAnswering()) {
            return;
        }
        try {
            Namespaces target = pair.newer().member().namespaces();
            Optional<List<String>> present = target.ids();
            Namespaces source = pair.older().member().namespaces();
            for (Namespace namespace : source.list().orElse(List.of())) {
                String id = namespace.id();
                if (present.isPresent()
                        && pair.filter().includesNamespace(id)
                        && !handled.contains(id)
                        && !present.get().contains(id)) {
                    Optional<String> refusal = target.tryCreate(source.described(namespace));
                    if (refusal.isPresent()) {
                        tell("namespace " + id + " is", refusal.get());
                        continue;
                    }
                }
                handled.add(id);
            }
        } catch (IOException e) {
            tell("namespaces are", String.valueOf(e.getMessage()));
        }
    }

    private void tell(String subject, String why) {
        context.notices()
                .ifRepeated(
                        "%s not declared in the new cluster: %s. Services are bridged all the same; declare it in the console"
                                .formatted(subject, why),
                        subject);
    }
}
