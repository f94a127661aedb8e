/** One procedure for each strategy and verb: its check, steps, rollback, holds and plan. */
@NullMarked
package dev.catamaran.tool.upgrade.procedure;

import org.jspecify.annotations.NullMarked;
