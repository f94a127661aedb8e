/**
 * The applications of a rehearsal: providers that register ephemeral instances through the Nacos
 * 1.x and 2.x clients, consumers that watch them, and the report of what they saw. All times are
 * milliseconds since the rehearsal began.
 */
@NullMarked
package dev.catamaran.tool.rehearse.applications;

import org.jspecify.annotations.NullMarked;
