/** The routes on which servers talk to each other. */
@NullMarked
package dev.catamaran.server.web.internal;

import org.jspecify.annotations.NullMarked;
