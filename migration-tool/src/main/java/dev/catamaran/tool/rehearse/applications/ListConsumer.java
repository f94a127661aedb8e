package dev.catamaran.tool.rehearse.applications;

/** A reader of instance lists, with the name that findings give it. */
record ListConsumer(String name, Kind kind) {

    enum Kind {
        /** A 1.x client that subscribes. It keeps each list until the next arrives. */
        SUBSCRIBER_1X,
        /** A 2.x client that subscribes. It keeps each list until the next arrives. */
        SUBSCRIBER_2X,
        /** Queries one member over HTTP. An answer says nothing about the time until the next. */
        POLLER
    }

    boolean subscribes() {
        return kind != Kind.POLLER;
    }
}
