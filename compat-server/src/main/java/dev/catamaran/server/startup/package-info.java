/** Checks and preparation of the home before a member starts. */
@NullMarked
package dev.catamaran.server.startup;

import org.jspecify.annotations.NullMarked;
