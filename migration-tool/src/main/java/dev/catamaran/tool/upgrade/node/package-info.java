/** Checks that the driver runs on a node: its ports, and a trial start of its Nacos 2.x. */
@NullMarked
package dev.catamaran.tool.upgrade.node;

import org.jspecify.annotations.NullMarked;
