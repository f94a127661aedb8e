/**
 * Decides what the bridge writes. Nothing here does I/O or reads a clock. An <em>original</em> is
 * an instance that its application registered; a <em>copy</em> is one that a bridge registered.
 */
@NullMarked
package dev.catamaran.tool.bridge.plan;

import org.jspecify.annotations.NullMarked;
