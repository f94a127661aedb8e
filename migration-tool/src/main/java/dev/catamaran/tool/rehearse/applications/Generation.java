package dev.catamaran.tool.rehearse.applications;

/** The generation of a Nacos client, which decides how its instances stay registered. */
enum Generation {
    /** Sends a heartbeat per instance over HTTP. */
    V1("1.x"),
    /** Holds its instances through one gRPC connection. */
    V2("2.x");

    private final String label;

    Generation(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }
}
