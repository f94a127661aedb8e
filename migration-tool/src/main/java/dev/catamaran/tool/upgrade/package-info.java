/**
 * What every part of the driver shares: the job's journal, and the clients of servers and
 * platforms.
 */
@NullMarked
package dev.catamaran.tool.upgrade;

import org.jspecify.annotations.NullMarked;
