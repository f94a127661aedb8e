/** Connections to MySQL and MariaDB. */
@NullMarked
package dev.catamaran.tool.jdbc;

import org.jspecify.annotations.NullMarked;
