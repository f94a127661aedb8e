/** The interfaces through which the driver reaches servers, platforms and the clock. */
@NullMarked
package dev.catamaran.tool.upgrade.port;

import org.jspecify.annotations.NullMarked;
