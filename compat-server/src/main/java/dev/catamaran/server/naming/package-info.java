/**
 * What clients do and see, whatever protocol they speak: one service for writes, one merged view of
 * persistent and ephemeral instances.
 */
@NullMarked
package dev.catamaran.server.naming;

import org.jspecify.annotations.NullMarked;
