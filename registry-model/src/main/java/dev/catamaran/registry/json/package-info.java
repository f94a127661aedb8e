/** The JSON form of records, shared by the server and the tool. */
@NullMarked
package dev.catamaran.registry.json;

import org.jspecify.annotations.NullMarked;
