package dev.catamaran.tool.upgrade.hosts;

import java.util.HashMap;
import java.util.Map;

/** What the scripts printed about a host, as lines of KEY=VALUE; the last of a key counts. */
record Facts(Map<String, String> values) {

    static Facts parse(String output) {
        Map<String, String> values = new HashMap<>();
        output.lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> values.put(parts[0], parts[1].strip()));
        return new Facts(values);
    }

    /** Empty if the host did not tell. */
    String text(String key) {
        return values.getOrDefault(key, "");
    }

    boolean is(String key) {
        return text(key).equals("1");
    }

    /** Zero if the host did not tell. */
    int number(String key) {
        return text(key).matches("\\d{1,18}")
                ? (int) Math.min(Long.parseLong(text(key)), Integer.MAX_VALUE)
                : 0;
    }
}
