/** Filters and responses that all controllers share. */
@NullMarked
package dev.catamaran.server.web;

import org.jspecify.annotations.NullMarked;
