package dev.catamaran.tool.companion;

/** Why no companion can be prepared: what is wrong, where, and what to do. Holds no secret. */
public final class CompanionRefusal extends Exception {

    private static final long serialVersionUID = 1L;

    CompanionRefusal(String message) {
        super(message);
    }
}
