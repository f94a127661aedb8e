package dev.catamaran.server.web.naming;

import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.UserAgent;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.write.WriteService;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Holds the persistent writes of the Java client over HTTP through an election: it waits 50 s for
 * an answer. Other callers give up within seconds, and a write that landed after that could undo
 * their next one.
 */
public final class LongHold {

    private final WriteService writes;
    private final Duration patience;

    public LongHold(WriteService writes, Duration patience) {
        this.writes = writes;
        this.patience = patience;
    }

    CompletableFuture<WriteResult> execute(
            HttpServletRequest request,
            boolean ephemeral,
            Supplier<CompletableFuture<WriteResult>> write) {
        UserAgent agent = new Params(request).userAgent();
        // A Nacos server that forwards a call names itself in Request-Source, and waits only 2 s.
        boolean waitsLong =
                !ephemeral
                        && agent.isJava()
                        && !agent.mayBeNode()
                        && request.getHeader("Request-Source") == null;
        return waitsLong ? writes.repeated(write, patience) : write.get();
    }
}
