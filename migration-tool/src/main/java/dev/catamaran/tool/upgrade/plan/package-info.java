/** The driver's pure deciders: which steps to take, and whether a gate is passed. */
@NullMarked
package dev.catamaran.tool.upgrade.plan;

import org.jspecify.annotations.NullMarked;
