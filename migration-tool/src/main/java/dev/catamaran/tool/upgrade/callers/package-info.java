/** Who calls the servers, and with which requests, as their access logs tell. */
@NullMarked
package dev.catamaran.tool.upgrade.callers;

import org.jspecify.annotations.NullMarked;
