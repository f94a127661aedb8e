/** Checks the schema of a Nacos config database, and extends it so that all versions can use it. */
@NullMarked
package dev.catamaran.tool.schema;

import org.jspecify.annotations.NullMarked;
