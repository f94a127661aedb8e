/** What is known of each Nacos release, and which upgrades follow from that. */
@NullMarked
package dev.catamaran.tool.release;

import org.jspecify.annotations.NullMarked;
