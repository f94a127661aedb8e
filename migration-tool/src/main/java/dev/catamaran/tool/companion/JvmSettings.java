package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.JavaCommand;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The JVM options and variables with which a companion or Nacos 2.x is started. No secrets.
 *
 * @param memory the memory flags of the 1.x process; none if it was not read
 */
record JvmSettings(List<String> memory, List<String> options, SortedMap<String, String> variables) {

    private static final Pattern MEMORY =
            Pattern.compile(
                    "-X(ms|mx|mn|ss)\\d+[a-zA-Z]?|-XX:((Max)?(Metaspace|New)Size|MaxDirectMemorySize"
                        + "|(Initial|Min|Max)RAMPercentage|ActiveProcessorCount)=[\\w.]+");

    /** Flags that the start script of Nacos 2.x sets in its own way. */
    private static final Pattern OF_SCRIPT =
            Pattern.compile(
                    "-server|-verbose:gc|-Xlog(gc)?:.*|--add-opens=.*|-XX:[+-]?(PrintGC|.*GCLogFile"
                        + "|IgnoreUnrecognizedVMOptions|HeapDump|OmitStackTraceInFastThrow|UseLargePages).*");

    /** Pure, given the names of the machine's locales. */
    static JvmSettings of(
            Optional<ProcessSettings> process, CarriedSettings carried, List<String> locales) {
        // Java 8 knows no --add-opens
        List<String> options = new ArrayList<>(List.of("-XX:+IgnoreUnrecognizedVMOptions"));
        options.addAll(ServerJar.ADD_OPENS);
        options.add("-Dfile.encoding=UTF-8");
        options.addAll(carried.options());

        Map<String, String> old = process.map(ProcessSettings::environment).orElse(Map.of());
        SortedMap<String, String> variables = new TreeMap<>(carried.variables());
        for (String name : List.of("LANG", "TZ")) {
            Optional.ofNullable(old.get(name)).ifPresent(value -> variables.put(name, value));
        }
        utf8Locale(old, locales).ifPresent(locale -> variables.put("LC_ALL", locale));
        List<String> flags = process.map(read -> read.command().flags()).orElse(List.of());
        return new JvmSettings(
                flags.stream().filter(MEMORY.asMatchPredicate()).toList(), options, variables);
    }

    static boolean losesFunctionMode(ProcessSettings process) {
        return DatabaseSettings.omitsModule(
                process.command().options().getOrDefault(DatabaseSettings.FUNCTION_MODE, ""));
    }

    /**
     * Nacos caches each config in a file named by its data id, and Java encodes file names by the
     * locale. One that is not installed counts as ASCII.
     */
    static Optional<String> utf8Locale(Map<String, String> old, List<String> installed) {
        List<String> usable =
                installed.stream()
                        .map(JvmSettings::plain)
                        .filter(n -> n.endsWith(".utf8"))
                        .toList();
        return Stream.of(
                        Stream.of("LC_ALL", "LC_CTYPE", "LANG").map(n -> old.getOrDefault(n, "")),
                        Stream.of("C.UTF-8", "en_US.UTF-8"),
                        installed.stream())
                .flatMap(names -> names)
                .filter(name -> usable.contains(plain(name)))
                .findFirst();
    }

    private static String plain(String locale) {
        return locale.replaceFirst("(?i)\\.utf-?8$", ".utf8");
    }

    /** Asks {@code locale -a}. Systems without that program, such as Alpine, have C.UTF-8. */
    static List<String> installedLocales() {
        try (InputStream names =
                new ProcessBuilder("locale", "-a")
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .getInputStream()) {
            return new String(names.readAllBytes(), UTF_8).lines().toList();
        } catch (IOException noProgram) {
            return List.of("C.UTF-8");
        }
    }

    /**
     * What becomes of each flag of the 1.x process. Values are left out: an agent's has secrets.
     */
    static List<Setting> fates(JavaCommand command) {
        return command.flags().stream().map(JvmSettings::fate).distinct().toList();
    }

    private static Setting fate(String flag) {
        String source = "JVM flag";
        String key = flag.split("=", 2)[0];
        if (MEMORY.matcher(flag).matches()) {
            return Setting.carried(flag, source, "to Nacos 2.x; the companion has its own heap");
        }
        if (OF_SCRIPT.matcher(flag).matches()) {
            return Setting.unnecessary(key, source, "Nacos 2.x is started with its own");
        }
        if (flag.matches("-(javaagent|agentlib|agentpath|Xbootclasspath|Xrun|XX:On).*")) {
            return Setting.lost(key, source, "the next servers run without this code");
        }
        return new Setting(
                key, source, Setting.Fate.DROPPED, "the JVM's default tuning applies", false);
    }

    /**
     * Shell assignments for Nacos's {@code startup.sh}.
     *
     * @param takesMemory whether the script obeys CUSTOM_NACOS_MEMORY, as it does from 2.4 on
     * @param inherited the flags that the server gets besides
     */
    String forStartScript(boolean takesMemory, int heapMb, List<String> inherited) {
        SortedMap<String, String> all = new TreeMap<>(variables);
        all.put("JAVA_OPT", String.join(" ", options));
        if (!memory.isEmpty()) {
            all.put("CUSTOM_NACOS_MEMORY", String.join(" ", memory));
        }
        if (heapMb > 0 && !takesMemory) {
            // The script's heap flags follow JAVA_OPT, and only this variable beats them. Its -Xms
            // and -Xmn must be replaced too, or they could exceed the heap.
            all.merge(
                    "_JAVA_OPTIONS",
                    "-Xms%dm -Xmn%dm %s".formatted(heapMb, heapMb / 2, String.join(" ", memory)),
                    (earlier, heap) -> earlier + " " + heap);
        }
        if (inherited.stream()
                .anyMatch(
                        flag ->
                                flag.matches(
                                        "-XX:\\+Use(G1|Parallel(Old)?|Serial|Shenandoah)GC"))) {
            // From 2.3.0 on, the script adds CMS on Java 8, and Java refuses two collectors.
            all.merge(
                    "_JAVA_OPTIONS",
                    "-XX:+IgnoreUnrecognizedVMOptions -XX:-UseConcMarkSweepGC",
                    (heap, collector) -> heap + " " + collector);
        }
        StringBuilder text = new StringBuilder("# Export these before bin/startup.sh.\n");
        all.forEach(
                (name, value) -> text.append(name + "='" + value.replace("'", "'\\''") + "'\n"));
        return text.toString();
    }
}
