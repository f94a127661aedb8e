/** The summary and the HTML report of a run. */
@NullMarked
package dev.catamaran.tool.upgrade.report;

import org.jspecify.annotations.NullMarked;
