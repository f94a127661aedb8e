package dev.catamaran.registry.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks for the login switch where Nacos's start script takes it from. Without a saved reading of
 * the process, that is the only sign that the home's files do not tell the truth.
 */
public final class LoginHints {

    /** The files of a home that show how Nacos is started. */
    public static final List<String> FILES = List.of("bin/startup.sh", "logs/start.out");

    /** How much of each file is needed: {@code start.out} begins with the command. */
    public static final int HEAD_BYTES = 64 << 10;

    private static final List<String> VARIABLES = List.of("JAVA_OPT", "JAVA_OPT_EXT");
    private static final Pattern SWITCH =
            Pattern.compile(
                    "(?im)^[^#\\n]*(?:-D|--)nacos\\.core\\.auth\\.enabled=[\"']?"
                            + "(?:(true|on|yes)|false|off|no)\\b");

    private LoginHints() {}

    /**
     * A place that disagrees with the settings.
     *
     * @param refuses whether going on would open a cluster that has logins
     */
    public record Conflict(String message, boolean refuses) {}

    /**
     * The first disagreement.
     *
     * @param files the heads of those of {@link #FILES} that exist, by name
     */
    public static Optional<Conflict> conflict(
            NacosProperties settings, Map<String, byte[]> files, Map<String, String> environment) {
        boolean logins = settings.logins();
        Map<String, String> texts = new TreeMap<>();
        files.forEach((name, head) -> texts.put(name, SavedText.decode(head)));
        VARIABLES.forEach(name -> texts.put(name, environment.getOrDefault(name, "")));
        for (Map.Entry<String, String> text : texts.entrySet()) {
            Matcher found = SWITCH.matcher(text.getValue());
            boolean on = logins;
            while (found.find()) {
                on = found.group(1) != null;
            }
            if (on != logins) {
                String message =
                        ("logins are %s by the settings, but %s turns them %s (%s). Set the"
                                        + " variable NACOS_CORE_AUTH_ENABLED to true or false, as"
                                        + " the Nacos servers run, or name the file of 'catamaran"
                                        + " upgrade settings --save' in %s")
                                .formatted(
                                        word(logins),
                                        text.getKey(),
                                        word(on),
                                        NacosProperties.LOGINS,
                                        ProcessSettings.VARIABLE);
                return Optional.of(
                        new Conflict(
                                message, on && !settings.isOverridden(NacosProperties.LOGINS)));
            }
        }
        return Optional.empty();
    }

    /** "on" or "off". */
    public static String word(boolean logins) {
        return logins ? "on" : "off";
    }
}
