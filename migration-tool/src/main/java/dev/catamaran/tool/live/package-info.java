/** What every call to a running server needs: addresses, credentials, HTTP clients, failures. */
@NullMarked
package dev.catamaran.tool.live;

import org.jspecify.annotations.NullMarked;
