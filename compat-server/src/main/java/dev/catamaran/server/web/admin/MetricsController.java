package dev.catamaran.server.web.admin;

import static java.util.Objects.requireNonNull;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** This member's figures for Prometheus, where real servers have theirs. */
@RestController
final class MetricsController {

    /** The text form that every version of Prometheus reads. */
    private static final String TEXT = "text/plain;version=0.0.4;charset=UTF-8";

    private final PrometheusMeterRegistry registry;

    MetricsController(PrometheusMeterRegistry registry) {
        this.registry = requireNonNull(registry, "registry is null");
    }

    @GetMapping({"/actuator/prometheus", "/nacos/actuator/prometheus"})
    ResponseEntity<String> prometheus() {
        return ResponseEntity.ok()
                .contentType(MediaType.parseMediaType(TEXT))
                .body(registry.scrape(TEXT));
    }
}
