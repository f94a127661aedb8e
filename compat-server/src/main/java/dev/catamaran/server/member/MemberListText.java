package dev.catamaran.server.member;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.settings.SavedText;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A member list as a person or a tool wrote it (spec: jraft-groups 6.1). Pure.
 *
 * @param addresses those that can be read, without doubles, sorted as text
 * @param problems what is wrong with the others, a line for each of the first; a list with any is
 *     not to be used
 */
public record MemberListText(List<String> addresses, List<String> problems) {

    /** How an address is to be written. */
    public static final String FORM =
            "IP:PORT with a port from 1001 to 64534 (IPv6 in brackets: [fd00::1]:8848)";

    private static final Pattern ADDRESS =
            Pattern.compile("([0-9A-Za-z.\\-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}]):(\\d{1,5})");

    /** The raft endpoint stands 1000 below the HTTP port, gRPC 1000 and 1001 above. */
    private static final int LOWEST_PORT = 1001;

    private static final int HIGHEST_PORT = 65_535 - 1001;

    /** A whole web page may stand where a list was expected; its beginning tells as much. */
    private static final int MAX_PROBLEMS = 5;

    private static final int MAX_QUOTED = 80;

    public MemberListText {
        addresses = List.copyOf(addresses);
        problems = List.copyOf(problems);
    }

    /**
     * Reads the text of a {@code cluster.conf}: comments, several addresses in a line, and
     * addresses without a port are usual there.
     *
     * @param text of the file
     * @param defaultPort port of addresses that name none
     * @param origin where the text is from, for the problems
     */
    public static MemberListText ofFile(String text, int defaultPort, String origin) {
        List<String> found = new ArrayList<>();
        for (String line : text.lines().toList()) {
            int comment = line.indexOf('#');
            String said = comment < 0 ? line : line.substring(0, comment);
            for (String part : said.split(",", -1)) {
                String address = SavedText.strip(part);
                if (!address.isEmpty()) {
                    found.add(withPort(address, Integer.toString(defaultPort)));
                }
            }
        }
        return of(found, origin);
    }

    /** Checks addresses that were already taken apart. */
    public static MemberListText of(List<String> texts, String origin) {
        requireNonNull(origin, "origin is null");
        Set<String> members = new TreeSet<>();
        List<String> problems = new ArrayList<>();
        for (String text : texts) {
            if (!isAddress(text)) {
                problems.add(
                        "member '"
                                + shortened(text)
                                + "' in "
                                + origin
                                + " is not "
                                + FORM
                                + hint(text));
            } else if (!members.add(text)) {
                problems.add("member " + text + " stands twice in " + origin);
            }
        }
        int more = problems.size() - MAX_PROBLEMS;
        if (more > 0) {
            problems.subList(MAX_PROBLEMS, problems.size()).clear();
            problems.add(more + " more in " + origin + " are wrong");
        }
        return new MemberListText(List.copyOf(members), problems);
    }

    /** Names what is wrong with an entry that looks right. */
    private static String hint(String text) {
        if (isAddress(text.replace('_', '-'))) {
            return "; HTTP allows no underscore in a host name, so give the host an alias without";
        }
        return text.codePoints()
                .filter(letter -> letter < ' ' || letter > '~')
                .mapToObj("; it has the character U+%04X"::formatted)
                .findFirst()
                .orElse("");
    }

    private static String shortened(String text) {
        return text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "...";
    }

    /** Whether members can know each other by this text. */
    public static boolean isAddress(String text) {
        Matcher matcher = ADDRESS.matcher(text);
        if (!matcher.matches() || (text.startsWith("[") && !isIpv6(matcher.group(1)))) {
            return false;
        }
        int port = Integer.parseInt(matcher.group(2));
        return port >= LOWEST_PORT && port <= HIGHEST_PORT;
    }

    private static boolean isIpv6(String bracketed) {
        try {
            return new URI("http://" + bracketed).getHost() != null;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    /** An entry of a member list with a port: its own, or else the given one. */
    public static String withPort(String entry, String defaultPort) {
        return entry.contains(":") && !entry.endsWith("]") ? entry : entry + ":" + defaultPort;
    }
}
