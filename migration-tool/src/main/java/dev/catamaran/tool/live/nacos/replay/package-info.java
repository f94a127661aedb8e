/** The questions that two releases of Nacos are asked, and what is compared of their answers. */
@NullMarked
package dev.catamaran.tool.live.nacos.replay;

import org.jspecify.annotations.NullMarked;
