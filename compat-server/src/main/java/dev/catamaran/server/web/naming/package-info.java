/** The naming API that clients and consoles call. */
@NullMarked
package dev.catamaran.server.web.naming;

import org.jspecify.annotations.NullMarked;
