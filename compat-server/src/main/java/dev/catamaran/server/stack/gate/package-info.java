/** The epoch gate, which admits or refuses each write at the leader of a replicated group. */
@NullMarked
package dev.catamaran.server.stack.gate;

import org.jspecify.annotations.NullMarked;
