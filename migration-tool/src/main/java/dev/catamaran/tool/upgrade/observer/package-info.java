/** Reads a cluster, and waits until it meets a condition. */
@NullMarked
package dev.catamaran.tool.upgrade.observer;

import org.jspecify.annotations.NullMarked;
