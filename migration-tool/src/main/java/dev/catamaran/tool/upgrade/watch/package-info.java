/** Decides from repeated readings of a cluster whether a step does harm. Pure. */
@NullMarked
package dev.catamaran.tool.upgrade.watch;

import org.jspecify.annotations.NullMarked;
