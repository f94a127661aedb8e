/**
 * Catamaran members on this machine: their processes, ports and homes. {@link
 * dev.catamaran.tool.members.LaunchSpec} is part of the public API of the test harness.
 */
@NullMarked
package dev.catamaran.tool.members;

import org.jspecify.annotations.NullMarked;
