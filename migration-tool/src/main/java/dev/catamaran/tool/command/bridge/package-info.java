/** The verbs of the bridge between two live clusters. */
@NullMarked
package dev.catamaran.tool.command.bridge;

import org.jspecify.annotations.NullMarked;
