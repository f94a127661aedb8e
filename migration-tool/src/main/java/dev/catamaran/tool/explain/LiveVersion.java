package dev.catamaran.tool.explain;

import dev.catamaran.tool.live.nacos.ClusterAccess;
import dev.catamaran.tool.plan.Situation.Storage;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * What one server of a running cluster tells about the whole of it.
 *
 * @param version of the server; empty for those that tell none (below 1.3) or do not answer
 * @param members how many are in its list, 0 if it shows none
 * @param storage where its configuration lives
 * @param standalone whether it runs in standalone mode
 * @param trouble why it could not be asked
 * @param listRefused whether it wants a login for its list, which also tells the storage
 */
public record LiveVersion(
        Optional<String> version,
        int members,
        Storage storage,
        boolean standalone,
        Optional<String> trouble,
        boolean listRefused) {

    /**
     * Asks a server, without changing it.
     *
     * @throws IOException if it is a member that refuses the caller
     */
    public static LiveVersion ask(URI base, ClusterAccess access) throws IOException {
        try (HttpAsk http = new HttpAsk(access)) {
            LiveNode node = new LiveReader(http).read(List.of(base)).get(0);
            if (node.trouble().isPresent()) {
                http.requireAdmittedByMembers();
            }
            return new LiveVersion(
                    node.version(),
                    node.members().size(),
                    node.deployment().storage(),
                    node.deployment().standalone(),
                    node.trouble(),
                    http.refusedItsList(base));
        }
    }
}
