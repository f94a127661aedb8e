/** Types that most features share: a server's address, the member list and a finding. */
@NullMarked
package dev.catamaran.tool.model;

import org.jspecify.annotations.NullMarked;
