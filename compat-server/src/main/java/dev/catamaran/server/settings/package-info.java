/** The settings of a member: their keys, sources, parsing and checked values. */
@NullMarked
package dev.catamaran.server.settings;

import org.jspecify.annotations.NullMarked;
