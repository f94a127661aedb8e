/** Figures of this member for Prometheus; each is told in {@code docs/members/metrics.md}. */
@NullMarked
package dev.catamaran.server.meter;

import org.jspecify.annotations.NullMarked;
