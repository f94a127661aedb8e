package dev.catamaran.server.member.report;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Reports in the form that servers from 2.2.1 on prefer (spec: jraft-groups 6.3). */
@FunctionalInterface
public interface GrpcReports {

    /** Takes none, so that every report goes over HTTP. */
    GrpcReports NONE = (address, member, timeout) -> CompletableFuture.completedFuture(false);

    /**
     * Sends a report.
     *
     * @param address the server's {@code ip:port} as in the list
     * @param member this member as JSON
     * @return whether the server has taken it in time; never fails
     */
    CompletableFuture<Boolean> send(String address, String member, Duration timeout);
}
