/** The running bridge: watches both clusters, carries out the plans and renews the copies. */
@NullMarked
package dev.catamaran.tool.bridge.sync;

import org.jspecify.annotations.NullMarked;
