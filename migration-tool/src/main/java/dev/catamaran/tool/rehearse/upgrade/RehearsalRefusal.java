package dev.catamaran.tool.rehearse.upgrade;

/** Nothing was started; the message says why and what to do. */
public final class RehearsalRefusal extends Exception {

    RehearsalRefusal(String message) {
        super(message);
    }
}
