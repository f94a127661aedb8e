/** The platform hosts: Nacos on machines that are reached by ssh, with or without systemd. */
@NullMarked
package dev.catamaran.tool.upgrade.hosts;

import org.jspecify.annotations.NullMarked;
