/** Reads the status of Catamaran members and sends them orders, through their admin API. */
@NullMarked
package dev.catamaran.tool.live.admin;

import org.jspecify.annotations.NullMarked;
