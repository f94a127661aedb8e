/** The verbs that rehearse, run and steer an upgrade. */
@NullMarked
package dev.catamaran.tool.command.upgrade;

import org.jspecify.annotations.NullMarked;
