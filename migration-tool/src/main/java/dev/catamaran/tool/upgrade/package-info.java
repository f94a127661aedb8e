/** The upgrade driver: takes the planned steps through ports for the cluster, commands and time. */
@NullMarked
package dev.catamaran.tool.upgrade;

import org.jspecify.annotations.NullMarked;
