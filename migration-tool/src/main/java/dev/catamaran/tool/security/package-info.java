/** Finds the known security holes of a running Nacos, by harmless requests and from its release. */
@NullMarked
package dev.catamaran.tool.security;

import org.jspecify.annotations.NullMarked;
