package dev.catamaran.tool.model.config;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** One thing that a Nacos server keeps in its config database; one line of an export file. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Namespace.class, name = "namespace"),
    @JsonSubTypes.Type(value = Beta.class, name = "beta"),
    @JsonSubTypes.Type(value = Config.class, name = "config"),
    @JsonSubTypes.Type(value = Item.User.class, name = "user"),
    @JsonSubTypes.Type(value = Item.Role.class, name = "role"),
    @JsonSubTypes.Type(value = Item.Permission.class, name = "permission"),
    @JsonSubTypes.Type(value = Item.Unsupported.class, name = "unsupported")
})
public sealed interface Item
        permits Namespace, Release, Item.User, Item.Role, Item.Permission, Item.Unsupported {

    /** The kinds of items, in the order in which they are written to a target. */
    enum Kind {
        NAMESPACE(Part.NAMESPACES),
        BETA(Part.CONFIGS),
        CONFIG(Part.CONFIGS),
        USER(Part.USERS),
        ROLE(Part.USERS),
        PERMISSION(Part.USERS),
        UNSUPPORTED(Part.CONFIGS);

        private final Part part;

        Kind(Part part) {
            this.part = part;
        }

        public Part part() {
            return part;
        }

        /** The name of its count in reports and export files. */
        public String plural() {
            return name().toLowerCase(Locale.ROOT) + (this == UNSUPPORTED ? "" : "s");
        }

        /** The kinds that make up these parts. */
        public static List<Kind> of(Set<Part> parts) {
            return Stream.of(values()).filter(kind -> parts.contains(kind.part)).toList();
        }
    }

    Kind kind();

    /** The values that tell it from other items of its kind. */
    List<String> identity();

    /** The identity as one text, for use as a key. */
    default String indexKey() {
        return String.join(ConfigKey.SEPARATOR, identity());
    }

    /** What is compared, by name. A field that the item's source does not show is absent. */
    Map<String, String> fields();

    /** Its kind and key, for messages. */
    String label();

    /** A row of {@code users}; the password is a BCrypt hash. */
    record User(String username, String passwordHash, boolean enabled) implements Item {
        @Override
        public Kind kind() {
            return Kind.USER;
        }

        @Override
        public List<String> identity() {
            return List.of(username);
        }

        @Override
        public Map<String, String> fields() {
            return Map.of("password", passwordHash, "enabled", Boolean.toString(enabled));
        }

        @Override
        public String label() {
            return "user " + username;
        }

        /** Leaves out the hash. */
        @Override
        public String toString() {
            return label();
        }
    }

    /** That a user has a role. */
    record Role(String username, String role) implements Item {
        @Override
        public Kind kind() {
            return Kind.ROLE;
        }

        @Override
        public List<String> identity() {
            return List.of(username, role);
        }

        @Override
        public Map<String, String> fields() {
            return Map.of();
        }

        @Override
        public String label() {
            return "role " + role + " of user " + username;
        }
    }

    /** A row of {@code permissions}. */
    record Permission(String role, String resource, String action) implements Item {
        @Override
        public Kind kind() {
            return Kind.PERMISSION;
        }

        @Override
        public List<String> identity() {
            return List.of(role, resource, action);
        }

        @Override
        public Map<String, String> fields() {
            return Map.of();
        }

        @Override
        public String label() {
            return "permission " + action + " on " + resource + " of role " + role;
        }
    }

    /**
     * Something that the source has under a config's key and that cannot be carried.
     *
     * @param what for example {@code gray release tag_canary}
     */
    record Unsupported(ConfigKey key, String what) implements Item {
        @Override
        public Kind kind() {
            return Kind.UNSUPPORTED;
        }

        @Override
        public List<String> identity() {
            return List.of(key.namespace(), key.group(), key.dataId(), what);
        }

        @Override
        public Map<String, String> fields() {
            return Map.of();
        }

        @Override
        public String label() {
            return what + " of " + key;
        }
    }
}
