/** How much memory, time and how many sockets callers may take, on all ports together. */
@NullMarked
package dev.catamaran.server.limit;

import org.jspecify.annotations.NullMarked;
