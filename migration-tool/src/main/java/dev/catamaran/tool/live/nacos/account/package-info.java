/** The requests for a server's users and their tokens. */
@NullMarked
package dev.catamaran.tool.live.nacos.account;

import org.jspecify.annotations.NullMarked;
