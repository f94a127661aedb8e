/** Connected clients, their subscriptions, and push over gRPC and UDP. */
@NullMarked
package dev.catamaran.server.client;

import org.jspecify.annotations.NullMarked;
