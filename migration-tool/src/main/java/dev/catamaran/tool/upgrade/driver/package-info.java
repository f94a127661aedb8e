/** Admits a job, takes its steps, and undoes a step that has failed. */
@NullMarked
package dev.catamaran.tool.upgrade.driver;

import org.jspecify.annotations.NullMarked;
