/** The routes below /catamaran, with which operators watch and move a cluster. */
@NullMarked
package dev.catamaran.server.web.admin;

import org.jspecify.annotations.NullMarked;
