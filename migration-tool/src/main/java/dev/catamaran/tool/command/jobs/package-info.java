/** The verbs that list, show and resume the jobs of the journal. */
@NullMarked
package dev.catamaran.tool.command.jobs;

import org.jspecify.annotations.NullMarked;
