package dev.catamaran.tool.migrate;

import dev.catamaran.tool.config.ConfigDatabase;
import dev.catamaran.tool.config.ConfigExport;
import dev.catamaran.tool.config.ConfigServer;
import dev.catamaran.tool.config.ConfigSource;
import dev.catamaran.tool.config.Include;
import dev.catamaran.tool.live.RefusedException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a verb covers, and the databases of its live servers where they were named.
 *
 * @param from the database of the source, or of the first side of a comparison
 * @param to the database of the target, or of the second side
 */
public record Scope(Include include, Optional<ConfigDatabase> from, Optional<ConfigDatabase> to) {

    /** What the journal keeps of it: nothing for naming alone, and never a login. */
    public Map<String, String> arguments() {
        Map<String, String> arguments = new TreeMap<>();
        if (include.hasConfiguration()) {
            arguments.put("include", include.toString());
            from.ifPresent(database -> arguments.put("from-db", database.url()));
            to.ifPresent(database -> arguments.put("to-db", database.url()));
        }
        return arguments;
    }

    /** The scope of a job, with the databases' logins from the environment. */
    public static Scope of(Map<String, String> arguments, Map<String, String> environment) {
        return new Scope(
                Include.parse(arguments.getOrDefault("include", Include.NAMING.toString())),
                Optional.ofNullable(arguments.get("from-db"))
                        .map(url -> ConfigDatabase.of(url, "from", environment)),
                Optional.ofNullable(arguments.get("to-db"))
                        .map(url -> ConfigDatabase.of(url, "to", environment)));
    }

    /**
     * Opens a source of configs, namespaces and users.
     *
     * @throws RefusedException for homes
     */
    public static ConfigSource open(Source source, Access access, Optional<ConfigDatabase> database)
            throws IOException {
        if (source instanceof Source.Live live) {
            return ConfigServer.connect(
                    live.address(), access.credentials(), database, access.parallel());
        }
        if (source instanceof Source.Export export) {
            return ConfigExport.open(export.file());
        }
        throw new RefusedException(
                "configs, namespaces and users are not read from a home. Name a live server, or"
                        + " move a stopped home's embedded Derby with: catamaran schema"
                        + " import-derby HOME");
    }
}
