/** Translates what the driver shows to operators. Decisions, logs and JSON use the English text. */
@NullMarked
package dev.catamaran.tool.upgrade.language;

import org.jspecify.annotations.NullMarked;
