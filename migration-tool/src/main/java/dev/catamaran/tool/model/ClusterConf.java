package dev.catamaran.tool.model;

import dev.catamaran.registry.settings.SavedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The text of {@code conf/cluster.conf}: one member a line or several with commas between them,
 * with or without a port, perhaps with settings behind a question mark and a comment behind a hash
 * sign (spec: jraft-groups 6.1).
 */
public final class ClusterConf {

    private ClusterConf() {}

    /** The members that a text lists. */
    public static SortedSet<Member> members(String text) {
        SortedSet<Member> members = new TreeSet<>();
        text.lines()
                .flatMap(line -> Stream.of(list(line).split(",", -1)))
                .forEach(entry -> member(address(entry)).ifPresent(at -> members.add(at)));
        return members;
    }

    /** The entries that are no address, with invisible characters spelled out. */
    public static List<String> unreadable(String text) {
        return text.lines()
                .flatMap(line -> Stream.of(list(line).split(",", -1)))
                .map(ClusterConf::address)
                .filter(address -> !address.isEmpty() && member(address).isEmpty())
                .map(SavedText::visible)
                .toList();
    }

    /**
     * The text under the new names. Comments, settings and addresses the map does not know stay.
     *
     * @param only with a change of voters, exactly these members are left, new ones are appended
     */
    public static String renamed(
            String text, Function<Member, Optional<Member>> map, Optional<SortedSet<Member>> only) {
        List<String> lines = new ArrayList<>();
        SortedSet<Member> missing = new TreeSet<>(only.orElseGet(TreeSet::new));
        for (String line : text.split("\n", -1)) {
            String list = list(line);
            List<String> entries = new ArrayList<>();
            for (String entry : list.split(",", -1)) {
                String old = address(entry);
                Optional<Member> image = member(old).map(it -> map.apply(it).orElse(it));
                if (image.isEmpty()) {
                    entries.add(entry);
                } else if (only.isEmpty() || missing.remove(image.get())) {
                    entries.add(replaced(entry, old, image.get()));
                }
            }
            if (!entries.isEmpty()) {
                lines.add(String.join(",", entries) + line.substring(list.length()));
            }
        }
        boolean ended = !lines.isEmpty() && lines.get(lines.size() - 1).isEmpty();
        int end = ended ? lines.size() - 1 : lines.size();
        lines.addAll(end, missing.stream().map(Member::toString).toList());
        return String.join("\n", lines);
    }

    /** What stands before the comment and the end of the line. */
    private static String list(String line) {
        int comment = line.indexOf('#');
        return (comment < 0 ? line : line.substring(0, comment)).stripTrailing();
    }

    private static String replaced(String entry, String old, Member image) {
        if (member(old).equals(Optional.of(image))) {
            return entry;
        }
        boolean bare = !old.matches(".*:\\d+") && image.port() == Member.DEFAULT_PORT;
        int at = entry.indexOf(old);
        return entry.substring(0, at)
                + (bare ? image.host() : image.toString())
                + entry.substring(at + old.length());
    }

    private static Optional<Member> member(String address) {
        return address.isEmpty() ? Optional.empty() : Member.parse(address);
    }

    /** Without its settings and the spaces around it. */
    private static String address(String entry) {
        int settings = entry.indexOf('?');
        return SavedText.strip(settings < 0 ? entry : entry.substring(0, settings));
    }
}
