package dev.catamaran.tool.model.config;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A config as all clients get it. An absent text is empty.
 *
 * @param type {@code text} if the server has none stored, which is how it serves such a config
 * @param tags separated by commas; sorted, since a server returns them in any order
 * @param details null if the source does not show them, as the API of Nacos 3.x does not
 */
public record Config(
        ConfigKey key,
        String content,
        String type,
        String description,
        String tags,
        String appName,
        @JsonSetter(nulls = Nulls.SET) @Nullable Details details)
        implements Release {

    public static final String DEFAULT_TYPE = "text";

    /** Free text that only the publish API sets; the console has no field for it. */
    public record Details(String use, String effect, String schema) {
        public static final Details NONE = new Details("", "", "");
    }

    public Config {
        type = type.isBlank() ? DEFAULT_TYPE : type;
        tags =
                Stream.of(tags.split(",", -1))
                        .filter(tag -> !tag.isEmpty())
                        .sorted()
                        .collect(joining(","));
    }

    /** A config that has only a content. */
    public static Config of(ConfigKey key, String content) {
        return new Config(key, content, DEFAULT_TYPE, "", "", "", Details.NONE);
    }

    public Config withType(String other) {
        return new Config(key, content, other, description, tags, appName, details);
    }

    @Override
    public Kind kind() {
        return Kind.CONFIG;
    }

    @Override
    public Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>();
        fields.put("md5", md5());
        fields.put("type", type);
        fields.put("description", description);
        fields.put("tags", tags);
        fields.put("appName", appName);
        if (details != null) {
            fields.put("use", details.use());
            fields.put("effect", details.effect());
            fields.put("schema", details.schema());
        }
        return fields;
    }

    @Override
    public String label() {
        return "config " + key;
    }

    /** Leaves out the content, which may hold secrets. */
    @Override
    public String toString() {
        return label();
    }
}
