package dev.catamaran.tool.upgrade.traffic;

import dev.catamaran.tool.upgrade.process.Resources;

/** The script that prints what a server's probes have changed, on hosts and in containers. */
public final class HealthCheckLogScript {

    public static final String TEXT = Resources.text("callers/health-check-log.sh");

    private HealthCheckLogScript() {}
}
