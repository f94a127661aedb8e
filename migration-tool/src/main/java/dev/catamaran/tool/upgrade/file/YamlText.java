package dev.catamaran.tool.upgrade.file;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Tag;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Writes YAML for Compose and Kubernetes. */
public final class YamlText {
    private YamlText() {}

    public static String of(JsonNode root) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setSplitLines(false);
        Yaml yaml = new Yaml(options);
        // Go takes more forms for numbers than SnakeYAML, such as 0o17; this has them quoted
        yaml.addImplicitResolver(Tag.INT, Pattern.compile("[-+]?0[oObBxX].*"), "-+0");
        return yaml.dump(JsonMapper.shared().convertValue(root, Map.class));
    }

    /** A text or a list of texts as JSON, which is YAML too. */
    public static String quoted(Object value) {
        return JsonMapper.shared()
                .writeValueAsString(value instanceof List<?> ? value : value.toString());
    }
}
