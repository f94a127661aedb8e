package dev.catamaran.server.meter;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The values of the gauges in one scrape. */
public final class GaugeValues {

    private final Map<Metric, List<MultiGauge.Row<?>>> rows = new EnumMap<>(Metric.class);
    private final List<MultiGauge.Row<?>> nacosRows = new ArrayList<>();

    GaugeValues() {}

    /**
     * Adds a value.
     *
     * @param labels names and values in turn
     */
    public void put(Metric gauge, Number value, String... labels) {
        gauge.require(Metric.Type.GAUGE);
        rows.computeIfAbsent(gauge, any -> new ArrayList<>())
                .add(MultiGauge.Row.of(Tags.of(labels), value));
    }

    /** Adds 1 for true, 0 for false. */
    public void put(Metric gauge, boolean value, String... labels) {
        put(gauge, value ? 1 : 0, labels);
    }

    /** Adds a series of {@code nacos_monitor}. */
    void putNacos(String module, String name, Number value) {
        nacosRows.add(MultiGauge.Row.of(Tags.of("module", module, "name", name), value));
    }

    List<MultiGauge.Row<?>> nacosRows() {
        return nacosRows;
    }

    List<MultiGauge.Row<?>> rows(Metric gauge) {
        return rows.getOrDefault(gauge, List.of());
    }
}
