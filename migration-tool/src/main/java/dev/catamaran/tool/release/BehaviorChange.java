package dev.catamaran.tool.release;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;

/**
 * A reviewed difference between releases that can hurt applications. {@code behavior-changes.yaml}
 * explains the fields.
 *
 * @param name the finding's name, for {@code --accept}
 */
public record BehaviorChange(
        String name,
        String change,
        String remedy,
        Pattern calls,
        Pattern unless,
        Pattern hints,
        Pattern instances,
        Pattern clients) {

    private static final String NOTHING = "(?!)";

    public static final List<BehaviorChange> ALL = load();

    /** Whether only an access log can show that it hurts somebody. */
    public boolean needsAccessLog() {
        return instances.pattern().equals(NOTHING) && !calls.pattern().equals(NOTHING);
    }

    private static List<BehaviorChange> load() {
        Map<String, Map<String, String>> all =
                new Yaml().load(ReleaseTable.resource("behavior-changes.yaml"));
        return all.entrySet().stream().map(one -> of(one.getKey(), one.getValue())).toList();
    }

    private static BehaviorChange of(String name, Map<String, String> fields) {
        return new BehaviorChange(
                name,
                fields.getOrDefault("change", ""),
                fields.getOrDefault("remedy", ""),
                pattern(fields, "calls"),
                pattern(fields, "unless"),
                pattern(fields, "hints"),
                pattern(fields, "instances"),
                pattern(fields, "clients"));
    }

    private static Pattern pattern(Map<String, String> fields, String name) {
        return Pattern.compile(fields.getOrDefault(name, NOTHING));
    }
}
