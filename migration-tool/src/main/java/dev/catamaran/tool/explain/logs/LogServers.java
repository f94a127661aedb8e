package dev.catamaran.tool.explain.logs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Numbers and names the servers whose logs are read. A folder is one server, unless the names of
 * its files or the prefixes of their lines tell of several.
 */
final class LogServers {

    /** An empty label stands for the first server of the folder. */
    private record Key(String folder, String label) {}

    private final Map<Key, Integer> numbers = new LinkedHashMap<>();
    private final Map<String, String> firstLabels = new HashMap<>();

    /** The number of a server, counted from 0 in the order of appearance. */
    int number(String folder, String label) {
        boolean first =
                label.isEmpty() || firstLabels.computeIfAbsent(folder, any -> label).equals(label);
        return numbers.computeIfAbsent(new Key(folder, first ? "" : label), any -> numbers.size());
    }

    /** The names by number, each with as much of its path as makes it unique. */
    List<String> names() {
        List<List<String>> paths = numbers.keySet().stream().map(this::path).toList();
        List<String> names = new ArrayList<>();
        for (List<String> path : paths) {
            int length = 1;
            while (length < path.size() && isShared(paths, path, length)) {
                length++;
            }
            names.add(tail(path, length));
        }
        return names;
    }

    private List<String> path(Key key) {
        List<String> path = new ArrayList<>(Arrays.asList(key.folder().split("/", -1)));
        if (path.size() > 2 && path.get(path.size() - 1).equals("logs")) {
            path.remove(path.size() - 1);
        }
        if (numbers.keySet().stream().filter(k -> k.folder().equals(key.folder())).count() > 1) {
            path.add(
                    key.label().isEmpty()
                            ? firstLabels.getOrDefault(key.folder(), "")
                            : key.label());
        }
        return path;
    }

    private static boolean isShared(List<List<String>> paths, List<String> path, int length) {
        String name = tail(path, length);
        return paths.stream().filter(other -> tail(other, length).equals(name)).count() > 1;
    }

    private static String tail(List<String> path, int length) {
        return String.join("/", path.subList(Math.max(0, path.size() - length), path.size()));
    }
}
