/** The packet filter and the timer that the platforms run beside a server. */
@NullMarked
package dev.catamaran.tool.upgrade.traffic;

import org.jspecify.annotations.NullMarked;
