package dev.catamaran.tool.upgrade.impact;

import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.Client;
import java.io.IOException;
import java.util.List;

/** Asks a running server for the part of {@link Usage} that is neither stored nor logged. */
public interface UsageClient {
    /** The configs that these clients listen to, at any server of this node's cluster. */
    List<Usage.Listener> listeners(String address, List<Client> clients) throws IOException;

    boolean requiresLogin(String address) throws IOException;

    /** The calls that a server has counted since its start; none if it does not expose that. */
    List<LoggedCall> countedCalls(String address) throws IOException;
}
