/** The jobs by which one upgrade file leads to its last release. */
@NullMarked
package dev.catamaran.tool.upgrade.route;

import org.jspecify.annotations.NullMarked;
