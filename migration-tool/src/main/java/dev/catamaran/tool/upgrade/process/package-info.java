/** Runs programs on the driver's machine and over ssh. */
@NullMarked
package dev.catamaran.tool.upgrade.process;

import org.jspecify.annotations.NullMarked;
