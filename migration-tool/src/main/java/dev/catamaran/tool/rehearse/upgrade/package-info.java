/** Runs the upgrade driver on this machine, with the operator's own Nacos distributions. */
@NullMarked
package dev.catamaran.tool.rehearse.upgrade;

import org.jspecify.annotations.NullMarked;
