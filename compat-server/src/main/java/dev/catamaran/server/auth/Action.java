package dev.catamaran.server.auth;

/** What a permission allows. */
public enum Action {
    READ,
    WRITE;

    String letter() {
        return this == READ ? "r" : "w";
    }
}
