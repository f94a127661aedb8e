/** The lease code of three members, their clients and models of Nacos servers, in virtual time. */
@NullMarked
package dev.catamaran.server.lease.sim;

import org.jspecify.annotations.NullMarked;
