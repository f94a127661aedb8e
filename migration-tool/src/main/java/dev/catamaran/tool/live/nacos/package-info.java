/**
 * The client for Nacos's HTTP API, from 1.0 to 3.x, and the only package that knows its routes,
 * paging, logins and error texts. {@link dev.catamaran.tool.live.nacos.LiveServer} is the
 * connection; there is one class for each part of the API.
 */
@NullMarked
package dev.catamaran.tool.live.nacos;

import org.jspecify.annotations.NullMarked;
