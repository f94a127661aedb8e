package dev.catamaran.tool.bridge.sync;

/**
 * The state of a running bridge, for the status line and the metrics.
 *
 * @param active whether this bridge writes; a standby counts no copies
 * @param problems services that are not bridged as they are
 */
public record BridgeStatus(
        boolean active, int services, int problems, Side oldCluster, Side newCluster) {

    /**
     * One cluster.
     *
     * @param holding whether copies of its instances stay although it no longer lists them
     * @param copies copies in this cluster
     * @param held copies in this cluster that stay only because of the other's hold
     * @param pending writes to this cluster that its lists do not show yet
     */
    public record Side(boolean answering, boolean holding, int copies, int held, int pending) {

        private String text() {
            return (answering ? "" : "NOT ANSWERING, ")
                    + copies
                    + " copies"
                    + (held > 0 ? ", " + held + " held" : "")
                    + (pending > 0 ? ", " + pending + " pending" : "");
        }
    }

    public String text() {
        return "%s | %d services | old: %s | new: %s | %d problems"
                .formatted(
                        active ? "active" : "standby",
                        services,
                        oldCluster.text(),
                        newCluster.text(),
                        problems);
    }
}
