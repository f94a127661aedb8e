package dev.catamaran.tool.bridge.plan;

/**
 * Why an address of a service is not simply copied.
 *
 * @param address {@code ip:port}; empty if the finding concerns the whole service
 */
public record Finding(Kind kind, String address) {

    /** Each kind has its explanation and remedy. */
    public enum Kind {
        BOTH_SIDES("is registered in both clusters, so it needs no copy"),
        EDITED(
                "has a copy that an operator edited. The edit is kept, and the copy no longer"
                        + " follows the original. Edit the original instead"),
        FOREIGN_COPY(
                "has a copy from another tool, which is left alone. To replace such copies, stop"
                        + " that tool and run the bridge with --take-over"),
        MIXED_KINDS(
                "has both persistent and ephemeral instances, and only the kind that the other"
                        + " cluster already has is copied. Register all its instances as one kind"),
        TWO_CLUSTERS(
                "is registered under two cluster names, and only one is copied because Nacos 2.x"
                        + " keeps one per address. Deregister the other");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    /** The sentence that follows the service's name. */
    public String text() {
        return address.isEmpty() ? kind.text : address + " " + kind.text;
    }
}
