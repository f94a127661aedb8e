package dev.catamaran.tool.upgrade.port;

import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Returns upgraded servers to the operator's own definition: a pod template, or a Compose file. */
public interface OwnDefinition {

    String HANDED_OVER = "Your own tool manages the servers again.";

    /** The finding for a definition that the operator's tool has not applied yet. */
    String NOT_APPLIED = "not-applied";

    /**
     * What the check of the operator's definition has found.
     *
     * @param needsRestart whether a server was made from another definition
     */
    record Result(List<Finding> findings, List<String> notes, boolean needsRestart) {}

    /** Compares the operator's definition with a server that works. It changes no server. */
    Result check(Set<String> accepted) throws IOException, InterruptedException;

    /** Whether a plain restart would start servers from a definition that has not been checked. */
    boolean blocksRestart() throws IOException, InterruptedException;

    /** From now on, a restart starts each server from the operator's definition. */
    default void begin() throws IOException {}

    /** Ends the handover, once every server runs from that definition. */
    void complete() throws IOException, InterruptedException;
}
