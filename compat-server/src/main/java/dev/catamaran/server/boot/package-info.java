/** The main class, the lifecycle of a member and its wiring. The only place with beans. */
@NullMarked
package dev.catamaran.server.boot;

import org.jspecify.annotations.NullMarked;
