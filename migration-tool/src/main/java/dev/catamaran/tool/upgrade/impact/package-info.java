/** Decides which callers a difference between two releases would affect. */
@NullMarked
package dev.catamaran.tool.upgrade.impact;

import org.jspecify.annotations.NullMarked;
