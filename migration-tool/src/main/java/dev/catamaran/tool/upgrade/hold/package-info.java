/** Finds, records and releases all that a job changes for a while. */
@NullMarked
package dev.catamaran.tool.upgrade.hold;

import org.jspecify.annotations.NullMarked;
