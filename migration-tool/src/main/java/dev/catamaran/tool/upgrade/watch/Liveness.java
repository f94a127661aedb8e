package dev.catamaran.tool.upgrade.watch;

/**
 * What the owner of an instance says about it. That most servers list an instance proves nothing,
 * since a replica that has missed a deregistration keeps its copy for minutes.
 *
 * @param inService false if the instance has ended, or a server has it as offline
 * @param owner the server that has its connection or gets its heartbeats; empty if unknown
 */
public record Liveness(boolean inService, String owner) {

    public static final Liveness NOT_IN_SERVICE = new Liveness(false, "");

    /**
     * For Nacos 1.x, whose owners overwrite the replicas every 5 s, so that no stale copy lasts.
     */
    public static final Liveness ASSUMED = new Liveness(true, "");
}
