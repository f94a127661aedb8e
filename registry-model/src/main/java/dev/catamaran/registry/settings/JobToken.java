package dev.catamaran.registry.settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The admin token that the driver gives the members of a job, beside their saved settings. */
public final class JobToken {
    /** The scripts for hosts use the same name. */
    public static final String FILE = "catamaran-admin-token";

    /** The form of every admin token. */
    public static final String PATTERN = "[!-~]{16,1024}";

    private JobToken() {}

    /** The token's file, for a process with these variables; empty if there surely is none. */
    public static Optional<Path> file(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(ProcessSettings.VARIABLE))
                .filter(settings -> !settings.isEmpty())
                .map(settings -> Path.of(settings).resolveSibling(FILE))
                .filter(file -> !Files.notExists(file));
    }
}
