/** Handlers of the two gRPC ports: decode, call, encode. */
@NullMarked
package dev.catamaran.server.grpc;

import org.jspecify.annotations.NullMarked;
