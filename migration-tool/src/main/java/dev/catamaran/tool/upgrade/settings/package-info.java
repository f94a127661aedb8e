/** Settings that the driver changes on running Nacos servers, and takes back. */
@NullMarked
package dev.catamaran.tool.upgrade.settings;

import org.jspecify.annotations.NullMarked;
