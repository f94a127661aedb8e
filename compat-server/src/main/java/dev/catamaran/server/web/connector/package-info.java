/**
 * Adapts Tomcat's connector so that a connection that waits has neither a thread nor Tomcat's
 * per-request buffers.
 */
@NullMarked
package dev.catamaran.server.web.connector;

import org.jspecify.annotations.NullMarked;
