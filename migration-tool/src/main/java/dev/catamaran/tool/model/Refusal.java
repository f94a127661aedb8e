package dev.catamaran.tool.model;

/** The work was not begun. The message says why and what to do, and holds no secret. */
public final class Refusal extends Exception {

    public Refusal(String message) {
        super(message);
    }
}
