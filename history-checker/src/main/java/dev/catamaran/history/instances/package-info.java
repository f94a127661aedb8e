/** What happened to instances, what lists showed of them, and the judge of ephemeral ones. Pure. */
@NullMarked
package dev.catamaran.history.instances;

import org.jspecify.annotations.NullMarked;
