/** Copies the embedded Derby database of stopped Nacos homes into MySQL or MariaDB. */
@NullMarked
package dev.catamaran.tool.derby;

import org.jspecify.annotations.NullMarked;
