package dev.catamaran.tool.rehearse.applications;

import dev.catamaran.history.instances.Lifetime;
import dev.catamaran.history.instances.Lifetime.Holder;

/** The generation of a Nacos client, which decides how its instances stay registered. */
enum Generation {
    /** Sends a heartbeat per instance over HTTP. */
    V1("1.x", Holder.HEARTBEATS),
    /** Holds its instances through one gRPC connection. */
    V2("2.x", Holder.CONNECTION);

    private final String label;
    private final Holder holder;

    Generation(String label, Holder holder) {
        this.label = label;
        this.holder = holder;
    }

    static Generation of(Lifetime instance) {
        return instance.holder() == V1.holder ? V1 : V2;
    }

    Holder holder() {
        return holder;
    }

    String label() {
        return label;
    }
}
