/** What the platforms of containers share: reading a running container of a Nacos image. */
@NullMarked
package dev.catamaran.tool.upgrade.container;

import org.jspecify.annotations.NullMarked;
