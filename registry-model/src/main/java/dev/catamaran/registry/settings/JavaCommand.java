package dev.catamaran.registry.settings;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The command line of a Spring Boot server, split as the JVM and Spring split it.
 *
 * @param options the system properties; a {@code -D} behind the jar or main class is none
 * @param arguments the {@code --key=value} arguments behind the jar or main class
 * @param flags the other options of the JVM, in order
 * @param jar the value of {@code -jar}; empty if a main class is named
 */
public record JavaCommand(
        Map<String, String> options,
        Map<String, String> arguments,
        List<String> flags,
        String jar) {

    private static final Set<String> CLASS_PATH = Set.of("-cp", "-classpath", "--class-path");
    private static final Set<String> WITH_VALUE =
            Set.of("--add-opens", "--add-exports", "--add-modules", "--module-path", "-p");

    /**
     * Splits a command, and adds the options that the JVM takes from its environment.
     *
     * @param words the program and its arguments
     */
    public static JavaCommand parse(List<String> words, Map<String, String> environment) {
        List<String> jvm = new ArrayList<>(words(environment, "JAVA_TOOL_OPTIONS"));
        jvm.addAll(words(environment, "JDK_JAVA_OPTIONS"));
        String jar = "";
        int at = 1;
        while (at < words.size()) {
            String word = words.get(at++);
            boolean hasNext = at < words.size();
            if (word.equals("-jar") && hasNext) {
                jar = words.get(at++);
                break;
            } else if (CLASS_PATH.contains(word)) {
                at++;
            } else if (WITH_VALUE.contains(word) && hasNext) {
                jvm.add(word + "=" + words.get(at++));
            } else if (word.startsWith("-") || word.startsWith("@")) {
                jvm.add(word);
            } else {
                break;
            }
        }
        jvm.addAll(words(environment, "_JAVA_OPTIONS"));
        return new JavaCommand(
                pairs(jvm, "-D"),
                pairs(words.subList(Math.min(at, words.size()), words.size()), "--"),
                jvm.stream().filter(word -> !word.startsWith("-D")).toList(),
                jar);
    }

    private static List<String> words(Map<String, String> environment, String variable) {
        return Arrays.stream(environment.getOrDefault(variable, "").split("\\s+"))
                .map(word -> word.replaceAll("[\"']", ""))
                .filter(word -> word.startsWith("-"))
                .toList();
    }

    private static Map<String, String> pairs(List<String> words, String prefix) {
        Map<String, String> pairs = new TreeMap<>();
        for (String word : words) {
            if (word.startsWith(prefix)) {
                String[] pair = word.substring(prefix.length()).split("=", 2);
                pairs.put(pair[0], pair.length == 2 ? pair[1] : "");
            }
        }
        return pairs;
    }

    /** The heap limit in MiB that the last {@code -Xmx} sets; 0 without one. */
    public int heapMb() {
        long bytes = 0;
        for (String flag : flags) {
            if (flag.matches("-Xmx\\d{1,15}[kKmMgG]?")) {
                int unit = "kmg".indexOf(Character.toLowerCase(flag.charAt(flag.length() - 1)));
                bytes = Long.parseLong(flag.replaceAll("\\D", "")) << (10 * (unit + 1));
            }
        }
        return (int) (bytes >> 20);
    }

    /** Options and arguments may hold secrets. */
    @Override
    public String toString() {
        return "JavaCommand[" + jar + "]";
    }
}
