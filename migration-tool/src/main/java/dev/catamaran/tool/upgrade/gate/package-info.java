/** Judges the cluster: the gate before and after each step, and the watcher in between. */
@NullMarked
package dev.catamaran.tool.upgrade.gate;

import org.jspecify.annotations.NullMarked;
