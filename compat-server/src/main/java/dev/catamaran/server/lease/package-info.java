/**
 * Ephemeral instances. Every member holds all leases in memory and hears every heartbeat; leases
 * take no part in the stacks, the mirror or the digests.
 */
@NullMarked
package dev.catamaran.server.lease;

import org.jspecify.annotations.NullMarked;
