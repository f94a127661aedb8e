/** The verbs that work on homes and on the config database, with their jobs. */
@NullMarked
package dev.catamaran.tool.command.home;

import org.jspecify.annotations.NullMarked;
