package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Collects the ways in which the operator's definition of a server would not work like the running
 * server. Pure. No finding shows the value of a variable.
 */
public final class DefinitionFindings {
    private static final String SETTINGS_JSON = "SPRING_APPLICATION_JSON";
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(\\w+)");

    /** These decide which cluster a server joins, and under which name. */
    private static final List<String> MEMBERSHIP =
            List.of("MODE", "NACOS_SERVERS", "NACOS_SERVER_IP", "PREFER_HOST_MODE");

    private final String definition;
    private final String remedy;
    private final Set<String> accepted;
    private final List<Finding> findings = new ArrayList<>();

    /** The definition is named as in "the template", and the remedy says how to correct it. */
    public DefinitionFindings(String definition, String remedy, Set<String> accepted) {
        this.definition = definition;
        this.remedy = remedy;
        this.accepted = accepted;
    }

    public List<Finding> all() {
        return List.copyOf(findings);
    }

    /** Adds a finding that cannot be accepted. The evidence continues the definition's name. */
    public void refuse(String check, String evidence) {
        findings.add(new Finding("", check, definition + " " + evidence, remedy));
    }

    /** Adds a finding about a difference that the operator may intend. */
    public void question(String check, String evidence) {
        if (!accepted.contains(check)) {
            String accept = ". If the difference is intended, add --accept " + check;
            findings.add(new Finding("", check, definition + " " + evidence, remedy + accept));
        }
    }

    public void otherImage(String image, String running) {
        refuse("definition-image", "names the image %s, but %s runs".formatted(image, running));
    }

    public void otherData() {
        question(
                "definition-data",
                "does not mount the running server's data at " + EnginePlatform.DATA);
    }

    /** Compares the variables that hold the settings which the upgrade has carried over. */
    public void compareVariables(Map<String, String> running, Map<String, String> next) {
        Set<String> names = new TreeSet<>(MEMBERSHIP);
        names.add(SETTINGS_JSON);
        REFERENCE
                .matcher(running.getOrDefault(SETTINGS_JSON, ""))
                .results()
                .forEach(reference -> names.add(reference.group(1)));
        names.removeIf(
                name -> !running.containsKey(name) || running.get(name).equals(next.get(name)));
        if (!names.isEmpty()) {
            question(
                    "definition-settings",
                    "lacks or changes the variables " + String.join(", ", names));
        }
    }

    public void comparePlugins(Collection<String> running, Collection<String> next) {
        List<String> lost = running.stream().filter(jar -> !next.contains(jar)).toList();
        if (!lost.isEmpty()) {
            question("definition-plugins", "lacks " + String.join(", ", lost));
        }
    }
}
