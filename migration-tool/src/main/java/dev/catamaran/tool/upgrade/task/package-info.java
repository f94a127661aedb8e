/** The work and the undo of a step, and the tasks that several procedures share. */
@NullMarked
package dev.catamaran.tool.upgrade.task;

import org.jspecify.annotations.NullMarked;
