/**
 * How to launch a Catamaran member. {@link dev.catamaran.tool.members.LaunchSpec} is part of the
 * public API of the test harness, so it stays outside {@code rehearse.members}.
 */
@NullMarked
package dev.catamaran.tool.members;

import org.jspecify.annotations.NullMarked;
