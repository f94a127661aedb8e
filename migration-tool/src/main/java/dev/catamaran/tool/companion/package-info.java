/** Prepares a companion: a Nacos server that serves configuration and logins for the members. */
@NullMarked
package dev.catamaran.tool.companion;

import org.jspecify.annotations.NullMarked;
