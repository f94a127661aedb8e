package dev.catamaran.server.boot;

import dev.catamaran.server.meter.GaugeSource;
import dev.catamaran.server.meter.NetworkMeter;
import dev.catamaran.server.meter.PrometheusExporter;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What Prometheus reads: this member's own figures, and those of its process as Micrometer has. */
@Configuration(proxyBeanMethods = false)
class MeterBeans {

    @Bean
    PrometheusMeterRegistry meterRegistry(JvmGcMetrics collections) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new NetworkMeter().bindTo(registry);
        collections.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        return registry;
    }

    @Bean
    PrometheusExporter exporter(PrometheusMeterRegistry registry, List<GaugeSource> sources) {
        return new PrometheusExporter(registry, sources);
    }

    /** Listens to the collectors of the machine until it is closed. */
    @Bean
    JvmGcMetrics collections() {
        return new JvmGcMetrics();
    }
}
