package dev.catamaran.server.boot;

import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.PushService;
import dev.catamaran.server.health.HealthChecks;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.meter.GaugeSource;
import dev.catamaran.server.meter.NacosMeter;
import dev.catamaran.server.meter.NetworkMeter;
import dev.catamaran.server.meter.PrometheusExporter;
import dev.catamaran.server.naming.PersistentRegistry;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.legacy.LegacyStack;
import dev.catamaran.server.web.naming.RequestTimingFilter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;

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

    @Bean
    NacosMeter nacosMeter(
            MeterRegistry meters,
            ServerSettings settings,
            ServiceView view,
            PersistentRegistry registry,
            LeaseService leases,
            PushService push,
            ClientConnections connections,
            HealthChecks checks,
            LegacyStack legacy) {
        NacosMeter meter =
                new NacosMeter(
                        settings.self(), view, registry, leases, push, connections, checks, legacy);
        meter.bindTo(meters);
        return meter;
    }

    /** Before the access filter, so that refused calls are counted too. */
    @Bean
    FilterRegistrationBean<RequestTimingFilter> requestTimingFilter(
            ServerSettings settings, MeterRegistry meters) {
        FilterRegistrationBean<RequestTimingFilter> bean =
                new FilterRegistrationBean<>(new RequestTimingFilter(meters));
        bean.addUrlPatterns(
                WebBeans.underBothContextPaths(
                        settings, List.of("/nacos/v1/ns/*", "/nacos/v2/ns/*")));
        bean.setOrder(Ordered.HIGHEST_PRECEDENCE + 3);
        bean.setAsyncSupported(true);
        return bean;
    }

    /** Listens to the collectors of the machine until it is closed. */
    @Bean
    JvmGcMetrics collections() {
        return new JvmGcMetrics();
    }
}
