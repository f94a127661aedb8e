/** Reads the logs of Nacos servers in the forms in which collectors and archivers leave them. */
@NullMarked
package dev.catamaran.tool.explain.logs;

import org.jspecify.annotations.NullMarked;
