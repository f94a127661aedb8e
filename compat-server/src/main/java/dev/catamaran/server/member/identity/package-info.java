/** Who a member is: the cluster that it belongs to, and the addresses that it may call from. */
@NullMarked
package dev.catamaran.server.member.identity;

import org.jspecify.annotations.NullMarked;
