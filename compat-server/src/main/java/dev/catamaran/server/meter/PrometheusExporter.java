package dev.catamaran.server.meter;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Renders the Micrometer registry for Prometheus, after refreshing the gauges. */
public final class PrometheusExporter {

    /** The text format that every version of Prometheus reads. */
    public static final String CONTENT_TYPE = "text/plain;version=0.0.4;charset=UTF-8";

    private final PrometheusMeterRegistry registry;
    private final List<GaugeSource> sources;
    private final Map<Metric, MultiGauge> gauges = new EnumMap<>(Metric.class);
    private final MultiGauge nacosMonitor;

    public PrometheusExporter(PrometheusMeterRegistry registry, List<GaugeSource> sources) {
        this.registry = registry;
        this.sources = List.copyOf(sources);
        this.nacosMonitor = MultiGauge.builder("nacos_monitor").register(registry);
        for (Metric metric : Metric.values()) {
            if (metric.type() == Metric.Type.GAUGE) {
                gauges.put(
                        metric,
                        MultiGauge.builder(metric.id())
                                .description(metric.help())
                                .register(registry));
            }
        }
    }

    /** All metrics. Synchronized, because a refresh briefly removes the gauges it replaces. */
    public synchronized String scrape() {
        GaugeValues values = new GaugeValues();
        sources.forEach(source -> source.read(values));
        gauges.forEach((metric, gauge) -> gauge.register(values.rows(metric), true));
        nacosMonitor.register(values.nacosRows(), true);
        return registry.scrape(CONTENT_TYPE);
    }
}
