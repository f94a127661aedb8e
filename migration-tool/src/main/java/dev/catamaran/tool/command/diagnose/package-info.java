/** The verbs that only look: doctor, explain and plan. */
@NullMarked
package dev.catamaran.tool.command.diagnose;

import org.jspecify.annotations.NullMarked;
