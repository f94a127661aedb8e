package dev.catamaran.tool.model;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The value of the instance by which a job locks a cluster.
 *
 * @param holder the job's ID and its machine, as {@code ID on HOST}
 * @param before for each switch that the driver turns off, where it was off before the job. The
 *     locks of release 0.5.0 and earlier have no such entries
 */
public record UpgradeLock(String holder, Map<String, String> before) {

    /** The group of the lock and of the driver's probes, in the default namespace. */
    public static final String GROUP = "CATAMARAN_UPGRADE";

    public static final String SERVICE = "lock";

    /** The key of the instance's metadata that has the value. */
    public static final String KEY = "value";

    public static UpgradeLock parse(String text) {
        List<String> parts = List.of(text.split("; ", -1));
        Map<String, String> before = new TreeMap<>();
        for (String part : parts.subList(1, parts.size())) {
            before.put(part.replaceFirst("=.*", ""), part.replaceFirst("^[^=]*=", ""));
        }
        return new UpgradeLock(parts.get(0), before);
    }

    public boolean isOf(String job) {
        return holder.startsWith(job + " ");
    }

    public String text() {
        return holder
                + new TreeMap<>(before)
                        .entrySet().stream()
                                .map(entry -> "; " + entry)
                                .collect(Collectors.joining());
    }
}
