package dev.catamaran.registry.settings;

import java.util.Map;
import java.util.Optional;

/** The admin token that the driver gives the members of a job, beside their saved settings. */
public final class JobToken {
    /** The scripts for hosts use the same name. */
    public static final String FILE = "catamaran-admin-token";

    /** The form of every admin token. */
    public static final String PATTERN = "[!-~]{16,1024}";

    private JobToken() {}

    /** Where a process with these variables finds the token, if its job has one. */
    public static Optional<String> path(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(ProcessSettings.VARIABLE))
                .filter(settings -> !settings.isEmpty())
                .map(settings -> settings.substring(0, settings.lastIndexOf('/') + 1) + FILE);
    }
}
