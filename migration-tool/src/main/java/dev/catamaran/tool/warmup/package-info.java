/** Makes the class data archive with which members start faster. */
@NullMarked
package dev.catamaran.tool.warmup;

import org.jspecify.annotations.NullMarked;
