/** The command line: the main class and its help. The verbs are in the sub-packages. */
@NullMarked
package dev.catamaran.tool.command;

import org.jspecify.annotations.NullMarked;
