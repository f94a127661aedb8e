package dev.catamaran.server.naming;

/**
 * Whose behaviour a member follows where Nacos 1.x and 2.x differ: that of 1.x until the switch to
 * JRaft, that of 2.x after it.
 */
public enum Generation {
    V1,
    V2
}
