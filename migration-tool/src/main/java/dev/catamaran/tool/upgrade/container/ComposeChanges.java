package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.upgrade.file.YamlText;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The smallest change to the operator's Compose file, as a file to lay over it. Secrets are only
 * referred to.
 */
public final class ComposeChanges {
    private static final String FILE = "compose.changes.yaml";
    private static final String SECRETS = "secrets.env";

    /** A secret in a URL, or one that settings in JSON hold themselves. */
    private static final Pattern HOLDS_SECRET =
            Pattern.compile(
                    "(?i)password=|//[^/\"]*@|(pass|pwd|secret|credential|token\\b(?!\\.)|key\\b|identity)[^\"]*\":\"(?!\\$\\{)");

    /** Any other variable is the operator's own, and may hold a secret under any name. */
    private static final Pattern KNOWN_VARIABLE =
            Pattern.compile(
                    "(MYSQL_SERVICE|NACOS_AUTH|JVM|TOMCAT)_.*|NACOS_(APPLICATION_PORT|SERVER_IP)"
                            + "|SPRING_(APPLICATION_JSON|DATASOURCE_PLATFORM)|MODE|LC_ALL|TZ");

    private final ObjectNode root = JsonMapper.shared().createObjectNode();
    private final StringBuilder secrets = new StringBuilder();
    private String remark = "";

    /**
     * Adds what changes in one service.
     *
     * @param own the variables that the service has
     * @param wanted the variables to lay over them
     * @param ports the entries to add to {@code ports}
     * @param volume the external volume that has got the data
     */
    public void add(
            String name,
            String image,
            Map<String, String> own,
            Map<String, String> wanted,
            List<?> ports,
            Optional<String> volume) {
        ObjectNode service =
                root.withObjectProperty("services").putObject(name).put("image", image);
        Map<String, String> changed = new TreeMap<>(wanted);
        changed.entrySet().removeAll(own.entrySet());
        for (Map.Entry<String, String> one : changed.entrySet()) {
            String value = shown(name, one.getKey(), one.getValue());
            service.withObjectProperty("environment").put(one.getKey(), value);
        }
        if (!ports.isEmpty()) {
            service.set("ports", JsonMapper.shared().valueToTree(ports));
        }
        if (volume.isPresent()) {
            service.putArray("volumes").add(volume.get() + ":" + EnginePlatform.DATA);
            root.withObjectProperty("volumes").putObject(volume.get()).put("external", true);
        }
    }

    /** Whether a line of a {@code .env} is one of those that {@link #write} saves. */
    public static boolean isSecretLine(String line) {
        return line.matches("\\w+_OF_\\w+=\".*");
    }

    /** A health check may hold a secret, so its change is only described. */
    public void noteHealthCheck() {
        remark = " In the healthcheck, also " + ServerApi.healthPathAdvice() + ".";
    }

    private String shown(String service, String variable, String value) {
        if (KNOWN_VARIABLE.matcher(variable).matches()
                && !variable.matches(ContainerSettings.SECRET_VARIABLE)
                && !HOLDS_SECRET.matcher(value).find()) {
            return value.replace("$", "$$");
        }
        String name = variable + "_OF_" + service.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
        secrets.append("%s=\"%s\"\n".formatted(name, value.replaceAll("[\\\\\"$]", "\\\\$0")));
        return "${%s?add %s to .env}".formatted(name, SECRETS);
    }

    /** Writes the two files, whose names begin with the prefix, and says what to do with them. */
    public String write(SavedFiles saved, String prefix) throws IOException {
        String head = "# What the upgrade has changed. It holds no secret." + remark + "\n";
        saved.write(prefix + FILE, head + YamlText.of(root));
        saved.write(prefix + SECRETS, secrets.toString());
        return "To keep your own Compose file, merge %s into it, and append %s to its .env."
                        .formatted(saved.folder().resolve(prefix + FILE), prefix + SECRETS)
                + remark;
    }
}
