/** The bridge between two live clusters, on Nacos servers. */
@NullMarked
package dev.catamaran.it.bridge;

import org.jspecify.annotations.NullMarked;
