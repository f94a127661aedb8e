/** Connects the driver to servers and the job journal. */
@NullMarked
package dev.catamaran.tool.upgrade.live;

import org.jspecify.annotations.NullMarked;
