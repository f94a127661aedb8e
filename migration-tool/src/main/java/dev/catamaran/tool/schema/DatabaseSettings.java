package dev.catamaran.tool.schema;

import dev.catamaran.registry.settings.NacosProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What the home of a Nacos server or Catamaran member says about its config database. The accessors
 * throw {@link NacosProperties.UnresolvedException} for a placeholder without a value.
 *
 * @param hasDerbyData whether the home holds an embedded database
 */
public record DatabaseSettings(NacosProperties properties, boolean hasDerbyData) {

    /** The embedded database, below a home. */
    public static final String DERBY_FOLDER = "data/derby-data";

    /**
     * Reads the files of a home.
     *
     * @throws SchemaException if it has no settings, or malformed ones
     */
    public static DatabaseSettings read(Path home, Map<String, String> environment)
            throws IOException {
        Map<String, String> files = new HashMap<>();
        for (String name : NacosProperties.FILES) {
            files.putAll(entries(home.resolve(name)));
        }
        if (files.isEmpty()) {
            throw new SchemaException(
                    "no-home",
                    "the folder has no settings in conf/application.properties",
                    home.toString(),
                    "Name the home of a server or member, the folder that holds conf and data.");
        }
        return new DatabaseSettings(
                new NacosProperties(files, Map.of(), environment),
                Files.isDirectory(home.resolve(DERBY_FOLDER)));
    }

    /** The entries of a properties file; none if it does not exist. */
    public static Map<String, String> entries(Path file) throws IOException {
        try {
            return Files.exists(file) ? NacosProperties.parse(Files.readAllBytes(file)) : Map.of();
        } catch (IllegalArgumentException malformed) {
            throw new SchemaException(
                    "malformed-settings",
                    "the file has a malformed Unicode escape",
                    file.toString(),
                    "Write each backslash twice.");
        }
    }

    /** In lower case, such as {@code mysql}. */
    public String platform() {
        // without a platform, a server in cluster mode uses db.url unless it was told to embed
        return properties
                .get("spring.sql.init.platform", "spring.datasource.platform")
                .orElse(hasDerbyData ? "derby" : "mysql")
                .toLowerCase(Locale.ROOT);
    }

    /** Whether the configuration is in embedded Derby. */
    public boolean embedded() {
        return platform().equals("derby") || url(0).isEmpty();
    }

    public Optional<String> url(int index) {
        return properties.get("db.url." + index, "db.url");
    }

    public Optional<String> user(int index) {
        return properties.get("db.user." + index, "db.user.0", "db.user");
    }

    public String password(int index) {
        return properties.get("db.password." + index, "db.password.0", "db.password").orElse("");
    }

    /** What to do about a home that is {@link #embedded}. */
    public static String embeddedRemedy(Object home) {
        return ("Stop the server and move the configuration to MySQL or MariaDB first: catamaran"
                        + " schema import-derby %s --url JDBC_URL. If it is there already, set"
                        + " spring.datasource.platform=mysql and db.url.0 in"
                        + " conf/application.properties.")
                .formatted(home);
    }
}
