/** Style rules for sources and docs that no compiler checks. */
@NullMarked
package dev.catamaran.style;

import org.jspecify.annotations.NullMarked;
