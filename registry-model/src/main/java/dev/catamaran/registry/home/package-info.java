/** Rules about the home of a stopped Nacos server that server and tool share. Pure. */
@NullMarked
package dev.catamaran.registry.home;

import org.jspecify.annotations.NullMarked;
