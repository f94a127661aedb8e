/** What a rehearsal plays, as data. Pure. */
@NullMarked
package dev.catamaran.tool.rehearse.plan;

import org.jspecify.annotations.NullMarked;
