/** The reads of Nacos that may be sent again, and what is compared of their answers. */
@NullMarked
package dev.catamaran.tool.live.nacos.replay;

import org.jspecify.annotations.NullMarked;
