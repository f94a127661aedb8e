package dev.catamaran.server.settings;

/** By what members show each other that they are members, beside their source addresses. */
public enum IdentityKind {
    /** By nothing. */
    NONE,
    /** By the header pair that real servers up to 2.2.0 were delivered with; everybody knows it. */
    DEFAULT,
    /** By a pair of their own. */
    OWN
}
