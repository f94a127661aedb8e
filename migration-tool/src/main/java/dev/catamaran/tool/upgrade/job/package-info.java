/** A job as the journal and the shared progress store it. */
@NullMarked
package dev.catamaran.tool.upgrade.job;

import org.jspecify.annotations.NullMarked;
