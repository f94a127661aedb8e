/** Reads all persistent records of a running server, and proves that the reading is complete. */
@NullMarked
package dev.catamaran.tool.live.reading;

import org.jspecify.annotations.NullMarked;
