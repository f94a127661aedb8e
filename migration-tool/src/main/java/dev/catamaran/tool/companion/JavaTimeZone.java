package dev.catamaran.tool.companion;

import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The default time zone of a Nacos server's JVM, in which some releases stamp their configs. */
public final class JavaTimeZone {

    /** Saved among the process's variables, and given to no server. */
    private static final String SYSTEM = "SYSTEM_TIME_ZONE";

    private JavaTimeZone() {}

    /** The same settings, with the zone of the machine or container that runs the process. */
    public static ProcessSettings withSystemZone(ProcessSettings process, String zone) {
        Map<String, String> environment = new TreeMap<>(process.environment());
        environment.put(SYSTEM, zone.strip());
        return new ProcessSettings(
                process.version(), process.files(), process.command(), environment);
    }

    /** Java's zone, if the server or a release on its way uses it for a URL that names none. */
    static Optional<ZoneId> ofConfigStamps(DatabaseSettings database) {
        return database.process()
                .filter(
                        process ->
                                Trait.STAMPS_CONFIGS_IN_JAVA_ZONE.test(process.version())
                                        || (Trait.HAS_DOUBLE_WRITE.test(process.version())
                                                && !database.standalone()))
                .flatMap(JavaTimeZone::of);
    }

    /** The zone of the server whose saved settings these variables name, or else this machine's. */
    public static ZoneId ofSaved(Map<String, String> environment) throws IOException {
        String saved = environment.getOrDefault(ProcessSettings.VARIABLE, "");
        return saved.isEmpty()
                ? ZoneId.systemDefault()
                : DatabaseSettings.saved(Path.of(saved))
                        .process()
                        .flatMap(JavaTimeZone::of)
                        .orElse(ZoneId.systemDefault());
    }

    /** The zone of a server's JVM; empty if the reading does not show it. */
    public static Optional<ZoneId> of(ProcessSettings process) {
        return Stream.of(
                        process.command().options().getOrDefault("user.timezone", ""),
                        process.environment().getOrDefault("TZ", "").replaceFirst("^:", ""),
                        process.environment().getOrDefault(SYSTEM, ""))
                .filter(name -> !name.isEmpty())
                .findFirst()
                // like the server's JVM, this takes an unknown name for GMT
                .map(name -> TimeZone.getTimeZone(name).toZoneId());
    }
}
