/** Logins as Nacos has them: tokens, roles and permissions, and who may call which route. */
@NullMarked
package dev.catamaran.server.auth;

import org.jspecify.annotations.NullMarked;
