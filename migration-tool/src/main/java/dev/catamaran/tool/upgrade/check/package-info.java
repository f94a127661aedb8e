/** Finds all that would stop an upgrade, before the first change. */
@NullMarked
package dev.catamaran.tool.upgrade.check;

import org.jspecify.annotations.NullMarked;
