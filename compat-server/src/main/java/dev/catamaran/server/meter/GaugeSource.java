package dev.catamaran.server.meter;

/**
 * Supplies gauges at each scrape. A gauge that it leaves out is absent from that scrape, so that an
 * unknown value never looks like zero.
 */
@FunctionalInterface
public interface GaugeSource {

    /** Adds the current values. Reads published state only and never waits. */
    void read(GaugeValues gauges);
}
