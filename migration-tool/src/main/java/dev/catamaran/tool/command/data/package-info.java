/** The verbs that export, copy and compare records and configs. */
@NullMarked
package dev.catamaran.tool.command.data;

import org.jspecify.annotations.NullMarked;
