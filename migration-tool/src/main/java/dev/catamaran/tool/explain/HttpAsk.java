package dev.catamaran.tool.explain;

import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.ClusterAccess;
import dev.catamaran.tool.live.nacos.ClusterApi;
import dev.catamaran.tool.live.nacos.HttpLook;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerReply;
import java.io.IOException;
import java.net.URI;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Asks servers by HTTP. */
final class HttpAsk implements LiveReader.Ask, AutoCloseable {

    private final ClusterAccess access;
    private final HttpLook http;

    private final Set<URI> refusedLists = new HashSet<>();
    private Optional<URI> refusingMember = Optional.empty();

    HttpAsk(ClusterAccess access) {
        this.access = access;
        this.http = new HttpLook(access);
    }

    @Override
    public ServerReply get(URI base, ServerCall call) throws IOException {
        ServerReply reply = http.at(base).send(call);
        if (reply.isForbidden() && ClusterApi.asksForNodes(call)) {
            refusedLists.add(base);
        }
        if (reply.isForbidden() && call.isOutsideContext() && isMember(base)) {
            refusingMember = Optional.of(base);
            throw access.refusedBy(base);
        }
        return reply;
    }

    /** A gateway may refuse every path outside the context path; a member leaves this one open. */
    private boolean isMember(URI base) throws IOException {
        int status = http.at(base).send(ServerCall.atRoot("/catamaran/v1/healthz/ready")).status();
        return status == 200 || status == 503;
    }

    boolean refusedItsList(URI base) {
        return refusedLists.contains(base);
    }

    /** A member that refused told nothing, and must not be reported as one that is down. */
    void requireAdmittedByMembers() throws RefusedException {
        if (refusingMember.isPresent()) {
            throw access.refusedBy(refusingMember.get());
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
