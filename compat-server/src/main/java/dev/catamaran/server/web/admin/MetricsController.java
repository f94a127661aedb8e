package dev.catamaran.server.web.admin;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.meter.PrometheusExporter;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** This member's figures for Prometheus, where real servers have theirs. */
@RestController
final class MetricsController {

    private final PrometheusExporter exporter;

    MetricsController(PrometheusExporter exporter) {
        this.exporter = requireNonNull(exporter, "exporter is null");
    }

    @GetMapping({"/actuator/prometheus", "/nacos/actuator/prometheus"})
    ResponseEntity<String> prometheus() {
        return ResponseEntity.ok()
                .contentType(MediaType.parseMediaType(PrometheusExporter.CONTENT_TYPE))
                .body(exporter.scrape());
    }
}
