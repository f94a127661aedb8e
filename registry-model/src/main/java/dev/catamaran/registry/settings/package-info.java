/** The settings of a Nacos server, read as it reads them. Pure: callers pass in the bytes. */
@NullMarked
package dev.catamaran.registry.settings;

import org.jspecify.annotations.NullMarked;
