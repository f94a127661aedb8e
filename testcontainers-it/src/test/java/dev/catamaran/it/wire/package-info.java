/** Compares a member's replies and pushes with those of real Nacos servers. */
@NullMarked
package dev.catamaran.it.wire;

import org.jspecify.annotations.NullMarked;
