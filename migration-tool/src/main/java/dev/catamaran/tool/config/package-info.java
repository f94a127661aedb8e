/** Reads, compares and writes a Nacos server's configs, namespaces and users. */
@NullMarked
package dev.catamaran.tool.config;

import org.jspecify.annotations.NullMarked;
