package dev.catamaran.tool.upgrade.node;

import dev.catamaran.registry.settings.NacosProperties;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Points the variables that a trial inherits away from the running server's ports and files. */
final class TrialEnvironment {
    private static final Set<String> WITH_OPTIONS =
            Set.of(
                    "JAVA_OPT",
                    "JAVA_OPT_EXT",
                    "JAVA_TOOL_OPTIONS",
                    "JDK_JAVA_OPTIONS",
                    "_JAVA_OPTIONS");
    private static final Pattern MAY_LISTEN =
            Pattern.compile("-(javaagent|agentlib|agentpath|Xrun|Dcom\\.sun\\.management).*");
    private static final Pattern PORT = Pattern.compile("(?<=[=:])\\d{4,5}(?=[:,\"']|$)");

    private final Map<String, String> moved = new HashMap<>();
    private final Map<Integer, Integer> ports = new HashMap<>();

    /** Takes the settings in which the trial differs from the real start. */
    TrialEnvironment(Map<String, String> overrides) {
        overrides.forEach((key, value) -> moved.put(NacosProperties.relaxed(key), value));
    }

    Map<String, String> isolate(Map<String, String> inherited) throws IOException {
        Map<String, String> variables = new TreeMap<>(inherited);
        variables.replaceAll(
                (name, value) -> moved.getOrDefault(NacosProperties.relaxed(name), value));
        // its values are in the trial's settings file, which it would override
        variables.remove("SPRING_APPLICATION_JSON");
        for (String name : WITH_OPTIONS) {
            List<String> options = new ArrayList<>();
            for (String option : inherited.getOrDefault(name, "").split("\\s+", -1)) {
                options.add(isolateOption(option));
            }
            variables.replace(name, String.join(" ", options));
        }
        return variables;
    }

    private String isolateOption(String option) throws IOException {
        if (MAY_LISTEN.matcher(option).matches()) {
            StringBuilder changed = new StringBuilder();
            Matcher number = PORT.matcher(option);
            while (number.find()) {
                int port = Integer.parseInt(number.group());
                if (port <= 65_535 && !PortProbe.isFree(port)) {
                    ports.putIfAbsent(port, PortProbe.freeLoopbackAddress().port());
                }
                number.appendReplacement(changed, ports.getOrDefault(port, port).toString());
            }
            return number.appendTail(changed).toString();
        }
        if (option.startsWith("-Xlog")) {
            return option.replaceFirst("(?<=[:=])/[^:]*/", "logs/");
        }
        String key = option.split("=", 2)[0];
        String value = moved.get(NacosProperties.relaxed(key.replaceFirst("^-D", "")));
        return value == null ? option : key + "=" + value;
    }
}
