package dev.catamaran.tool.upgrade.home;

/** A home was left as it is; the message says why and what to do. */
public final class HomeRefusal extends Exception {

    HomeRefusal(String message) {
        super(message);
    }
}
