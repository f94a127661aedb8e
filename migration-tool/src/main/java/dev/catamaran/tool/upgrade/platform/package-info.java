/** The interface of the built-in platforms, and the translation of commands into it. */
@NullMarked
package dev.catamaran.tool.upgrade.platform;

import org.jspecify.annotations.NullMarked;
