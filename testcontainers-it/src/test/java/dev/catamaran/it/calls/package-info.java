/**
 * Finds the differences between releases: it generates sequences of calls, sends them to each
 * server, and shrinks every difference to its shortest sequence.
 */
package dev.catamaran.it.calls;
