/**
 * Relays configuration, login and console calls to a Nacos server, and keeps every server's cache
 * current.
 */
@NullMarked
package dev.catamaran.server.relay;

import org.jspecify.annotations.NullMarked;
