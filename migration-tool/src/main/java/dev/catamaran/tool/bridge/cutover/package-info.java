/** One-off work on both clusters: the dry run, the report on the old cluster, and the finish. */
@NullMarked
package dev.catamaran.tool.bridge.cutover;

import org.jspecify.annotations.NullMarked;
