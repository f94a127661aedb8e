/** Reads and writes the two clusters of a bridge. No call here is repeated behind the caller. */
@NullMarked
package dev.catamaran.tool.bridge.cluster;

import org.jspecify.annotations.NullMarked;
