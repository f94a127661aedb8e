/** The routes by which operators and probes ask a Nacos server about itself and its cluster. */
@NullMarked
package dev.catamaran.server.web.cluster;

import org.jspecify.annotations.NullMarked;
