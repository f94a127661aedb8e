package dev.catamaran.it.server;

import org.opentest4j.TestAbortedException;

/** A fault cannot be injected here. The test is skipped; the console and the report say why. */
public final class FaultUnsupported extends TestAbortedException {

    private static final long serialVersionUID = 1;

    private FaultUnsupported(String message) {
        super(message);
    }

    /** One to throw; it is printed too, because build tools only count skipped tests. */
    static FaultUnsupported announce(String fault, String why) {
        String message = "no " + fault + " here: " + why;
        System.err.println("NOT RUN, " + message);
        return new FaultUnsupported(message);
    }
}
