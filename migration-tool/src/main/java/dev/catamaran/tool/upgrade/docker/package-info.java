/**
 * The platform {@code docker}: containers on this machine or on hosts that ssh reaches. Each is
 * replaced by one with the same options.
 */
@NullMarked
package dev.catamaran.tool.upgrade.docker;

import org.jspecify.annotations.NullMarked;
