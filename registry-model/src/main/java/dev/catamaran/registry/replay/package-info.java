/**
 * What the log entries of the Nacos 2.x naming groups do to records. A member's state machines and
 * the tool's offline reader both apply entries through this package, so they read a log the same
 * way. Pure.
 */
@NullMarked
package dev.catamaran.registry.replay;

import org.jspecify.annotations.NullMarked;
