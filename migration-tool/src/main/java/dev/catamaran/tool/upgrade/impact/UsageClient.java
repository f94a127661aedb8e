package dev.catamaran.tool.upgrade.impact;

import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.upgrade.plan.Client;
import java.io.IOException;
import java.util.List;

/** Asks a running server for the part of {@link Usage} that is neither stored nor logged. */
public interface UsageClient {
    /** The configs that these clients listen to, at any server of this node's cluster. */
    List<Usage.Listener> listeners(String address, List<Client> clients) throws IOException;

    boolean requiresLogin(String address) throws IOException;

    /** Whether a server has the v1 API, by itself or by a plugin. */
    boolean servesOldApi(String address) throws IOException;

    /** A server's page for Prometheus; empty if it does not expose one. */
    String metrics(String address) throws IOException;

    /** The media type in which a server answers this read; empty if it does not serve it. */
    String contentType(String address, ReadRequest read) throws IOException;
}
