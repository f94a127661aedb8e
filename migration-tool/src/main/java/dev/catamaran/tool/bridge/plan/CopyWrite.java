package dev.catamaran.tool.bridge.plan;

import dev.catamaran.registry.records.InstanceRecord;

/** One change to a copy in the target cluster. */
public record CopyWrite(Action action, InstanceRecord copy) {

    /** In the order in which the writes of a service are sent. */
    public enum Action {
        REGISTER,
        /** Disables an edited persistent copy and keeps the rest of the edit. */
        DISABLE,
        WITHDRAW
    }
}
