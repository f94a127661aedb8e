/** Keeps clients away from servers, with timers that end this if the driver dies. */
@NullMarked
package dev.catamaran.tool.upgrade.barrier;

import org.jspecify.annotations.NullMarked;
