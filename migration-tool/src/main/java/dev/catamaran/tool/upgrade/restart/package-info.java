/**
 * Restarts servers so that applications notice as little as possible. Start reading at {@link
 * dev.catamaran.tool.upgrade.restart.RestartPlan}.
 */
@NullMarked
package dev.catamaran.tool.upgrade.restart;

import org.jspecify.annotations.NullMarked;
