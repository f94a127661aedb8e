package dev.catamaran.tool.model.config;

import java.util.Locale;

/** What {@code --include} can name. */
public enum Part {
    NAMING,
    CONFIGS,
    NAMESPACES,
    /** Users, roles and permissions. */
    USERS;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
