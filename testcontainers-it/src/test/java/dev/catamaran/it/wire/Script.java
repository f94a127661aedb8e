package dev.catamaran.it.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** What one client sends. {@code requests.txt} holds all scripts and describes their format. */
record Script(String client, List<String> majors, Map<String, String> headers, List<Step> steps) {

    /**
     * One line of a script.
     *
     * @param verb an HTTP method, the type of a gRPC request, or {@code PUSH}
     * @param until the request is repeated until its reply contains a match
     */
    record Step(int line, String verb, String argument, Pattern until) {

        boolean isGrpc() {
            return verb.endsWith("Request");
        }
    }

    boolean isGrpc() {
        return steps.get(0).isGrpc();
    }

    /** The scripts that are played against a major version of Nacos. */
    static List<Script> against(int major) throws IOException {
        try (InputStream in = requireNonNull(Script.class.getResourceAsStream("requests.txt"))) {
            return parse(new String(in.readAllBytes(), UTF_8).lines().toList()).stream()
                    .filter(script -> script.majors.contains(Integer.toString(major)))
                    .toList();
        }
    }

    private static List<Script> parse(List<String> lines) {
        List<Script> scripts = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.startsWith("== ")) {
                int bracket = line.lastIndexOf(" [");
                scripts.add(
                        new Script(
                                line.substring(3, bracket),
                                List.of(line.substring(bracket + 2, line.length() - 1).split(" ")),
                                new LinkedHashMap<>(),
                                new ArrayList<>()));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                scripts.get(scripts.size() - 1).add(i + 1, line);
            }
        }
        return scripts;
    }

    private void add(int number, String line) {
        String[] parts = line.split(" => ", 2);
        String[] words = parts[0].split(" ", 2);
        if (words[0].endsWith(":")) {
            headers.put(words[0].replace(":", ""), words[1]);
        } else {
            steps.add(
                    new Step(
                            number,
                            words[0],
                            words.length > 1 ? words[1] : "",
                            Pattern.compile(parts.length > 1 ? parts[1] : "")));
        }
    }
}
