/** Crash-safe access to the files of a home. */
@NullMarked
package dev.catamaran.server.disk;

import org.jspecify.annotations.NullMarked;
