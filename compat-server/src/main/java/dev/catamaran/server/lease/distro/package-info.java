/**
 * Distro, by which Nacos servers exchange ephemeral instances: over HTTP with 1.x, over gRPC with
 * 2.x.
 */
@NullMarked
package dev.catamaran.server.lease.distro;

import org.jspecify.annotations.NullMarked;
