/** What can be seen of a running server from outside: ports, clock, readiness, who gets in. */
@NullMarked
package dev.catamaran.tool.explain.vitals;

import org.jspecify.annotations.NullMarked;
