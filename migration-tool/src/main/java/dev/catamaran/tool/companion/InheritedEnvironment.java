package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.catamaran.registry.settings.JavaCommand;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The variables that a Nacos inherits when it replaces another in place, from that server's unit or
 * process. They hold secrets.
 *
 * @param certain false if the old start script may have set some of the options, which then go with
 *     it
 */
public record InheritedEnvironment(Map<String, String> variables, boolean certain) {
    /**
     * In place, the host scripts name the saved {@code environ} of the old server in this variable.
     */
    static final String FILE = "CATAMARAN_OLD_ENVIRON";

    /** They name its unit in this one, or {@code none}. */
    static final String UNIT = "CATAMARAN_OLD_UNIT";

    private static final Pattern HIDDEN_OPTIONS =
            Pattern.compile(
                    "(?m)^([^#\\n"
                            + "]*[\\s;])?((source|\\.)"
                            + " +[\"$/~.](?!.*catamaran\\.env)|(JAVA_TOOL|JDK_JAVA)_OPTIONS=)");

    /** Empty unless the server of this home is replaced in place. */
    public static Optional<InheritedEnvironment> read(Path home, Map<String, String> environment)
            throws IOException {
        String file = environment.getOrDefault(FILE, "");
        if (file.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> variables = RunningServer.variables(Path.of(file));
        if (environment.getOrDefault(UNIT, "none").equals("none")) {
            // as start_by_script does in the host scripts
            variables.keySet().removeAll(Set.of("JAVA_OPT", "CUSTOM_NACOS_MEMORY"));
            return Optional.of(
                    new InheritedEnvironment(
                            variables, !HIDDEN_OPTIONS.matcher(startScripts(home)).find()));
        }
        Path generated = home.resolve("conf/catamaran.env");
        return Optional.of(
                ofUnit(
                        variables,
                        startScripts(home)
                                + (Files.exists(generated)
                                        ? Files.readString(generated, ISO_8859_1)
                                        : "")));
    }

    /** The text of the start scripts that a replacement in place removes. */
    static String startScripts(Path home) throws IOException {
        StringBuilder scripts = new StringBuilder();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(home.resolve("bin"), "startup*.sh")) {
            for (Path script : files) {
                scripts.append(Files.readString(script, ISO_8859_1)).append('\n');
            }
        }
        return scripts.toString();
    }

    /** Takes from a process's variables what its start scripts have added to those of the unit. */
    static InheritedEnvironment ofUnit(Map<String, String> process, String scripts) {
        String code = scripts.replaceAll("(?m)^\\s*#.*", "");
        Map<String, String> variables = new TreeMap<>(process);
        variables
                .keySet()
                .removeIf(
                        name ->
                                !name.equals("PATH")
                                        && Pattern.compile("\\b" + Pattern.quote(name) + "=")
                                                .matcher(code)
                                                .find());
        List<String> added =
                Stream.of(code.replaceAll("\\$(\\{\\w+}|\\w+)", "\0").split("[\\s\"'}]+"))
                        .filter(word -> word.matches("-\\w.*"))
                        .map(word -> Pattern.quote(word).replace("\0", "\\E.*\\Q"))
                        .toList();
        variables.put(
                "JAVA_OPT",
                Stream.of(process.getOrDefault("JAVA_OPT", "").strip().split("\\s+"))
                        .takeWhile(word -> !word.equals("-jar"))
                        .filter(word -> added.stream().noneMatch(word::matches))
                        .collect(Collectors.joining(" ")));
        return new InheritedEnvironment(variables, !HIDDEN_OPTIONS.matcher(code).find());
    }

    /** The options that these variables give the JVM. */
    JavaCommand command() {
        Map<String, String> lasting = new TreeMap<>(variables);
        // catamaran.env may replace this one
        lasting.remove("_JAVA_OPTIONS");
        return JavaCommand.parse(
                List.of(("java " + variables.getOrDefault("JAVA_OPT", "")).split("\\s+")), lasting);
    }

    /** Corrects the fate of an option that is not carried over, but inherited. */
    Setting correct(Setting setting, boolean direct) {
        JavaCommand command = command();
        if (!certain
                || setting.fate() != Setting.Fate.DROPPED
                || !(command.flags().stream()
                                .anyMatch(flag -> flag.split("=", 2)[0].equals(setting.key()))
                        || (!setting.key().startsWith("nacos.")
                                && command.options().containsKey(setting.key())))) {
            return setting;
        }
        return direct || !setting.needsAccept()
                ? Setting.carried(setting.key(), setting.source(), "the target inherits it")
                : Setting.lost(
                        setting.key(),
                        setting.source(),
                        "the target inherits it, but members do not");
    }

    @Override
    public String toString() {
        return "InheritedEnvironment" + variables.keySet();
    }
}
