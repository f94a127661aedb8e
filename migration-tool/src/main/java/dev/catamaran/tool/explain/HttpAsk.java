package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.vitals.HttpLook;
import dev.catamaran.tool.live.ClusterAccess;
import dev.catamaran.tool.live.RefusedException;
import java.io.IOException;
import java.net.URI;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Asks servers by HTTP. */
final class HttpAsk implements LiveReader.Ask, AutoCloseable {

    private final ClusterAccess access;
    private final HttpLook http;

    /** Each server and path that answered 401 or 403. */
    private final Set<String> refused = new HashSet<>();

    private Optional<URI> refusingMember = Optional.empty();

    HttpAsk(ClusterAccess access) {
        this.access = access;
        this.http = new HttpLook(access);
    }

    @Override
    public Optional<String> get(URI base, String path) throws IOException {
        HttpLook.Answer answer = http.get(base, path);
        if (answer.shut()) {
            refused.add(base + path);
            if (path.startsWith("/catamaran/") && isMember(base)) {
                refusingMember = Optional.of(base);
                throw access.refusedBy(base);
            }
        }
        return Optional.of(answer).filter(HttpLook.Answer::ok).map(HttpLook.Answer::text);
    }

    /** A gateway may refuse every path outside the context path; a member leaves this one open. */
    private boolean isMember(URI base) throws IOException {
        int status = http.get(base, "/catamaran/v1/healthz/ready").status();
        return status == 200 || status == 503;
    }

    boolean wasRefused(URI base, String path) {
        return refused.contains(base + path);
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
