package dev.catamaran.tool.upgrade.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The proxies and floating addresses on a server's machine, as {@code filter.sh} prints them. */
record Balancers(List<String> words) {

    static final String PROXIES = "nginx|openresty|tengine|haproxy|envoy|traefik|caddy|socat";

    private static final Pattern PROXY_COMMAND =
            Pattern.compile("(?:\\S*/)?(" + PROXIES + ")(:| |$)");

    private static final String REMEDY =
            " Hooks can prevent that; see docs/runbooks/load-balancers.md.";

    private static final String UNPROTECTED =
            "Clients that use that proxy can reach a starting server, and their writes are not"
                    + " delayed."
                    + REMEDY;

    private List<String> values(String key) {
        return words.stream()
                .filter(word -> word.startsWith(key + "="))
                .map(word -> word.substring(key.length() + 1))
                .toList();
    }

    /** The ids of the users whose packets are a proxy's, and never a server's. */
    List<String> proxyUsers() {
        return values("proxy").stream()
                .map(proxy -> proxy.replaceFirst(".*=", ""))
                .filter(user -> !user.isEmpty())
                .distinct()
                .toList();
    }

    boolean hasFloatingAddress() {
        return !values("floating").isEmpty();
    }

    List<String> describe(String server) {
        List<String> notes = new ArrayList<>();
        for (String proxy : values("proxy")) {
            String effect =
                    proxy.endsWith("=")
                            ? "The packet filter cannot tell it from a server, unless it has a user"
                                    + " of its own and neither runs in a container. "
                                    + UNPROTECTED
                            : "The packet filter recognizes its connections by their user, and"
                                    + " treats them as clients'.";
            String program = proxy.replaceFirst("=.*", "");
            notes.add("%s runs on the machine of %s. %s".formatted(program, server, effect));
        }
        if (hasFloatingAddress()) {
            notes.add(
                    "Clients also reach %s through %s. The packet filter leaves that open, since it may be their only address, and no write is delayed for this server.%s"
                            .formatted(server, String.join(" and ", values("floating")), REMEDY));
        } else if (!values("manager").isEmpty()) {
            notes.add(
                    "%s runs on the machine of %s. If a floating address leads straight to Nacos there, the packet filter cannot send its clients to another server.%s"
                            .formatted(values("manager").get(0), server, REMEDY));
        } else if (!values("second").isEmpty()) {
            notes.add(
                    "The machine of %s also has the address %s. No client is connected to it now, but the packet filter could not send such clients to another server.%s"
                            .formatted(server, String.join(" and ", values("second")), REMEDY));
        }
        return notes;
    }

    /** Whether the notes on this server warn of that proxy already. */
    boolean warnsOf(String proxy) {
        return values("proxy").contains(proxy + "=");
    }

    /** The notes on the driver's machine, which runs processes with these command lines. */
    static List<String> describeLocal(Stream<String> commands, Predicate<String> isKnown) {
        String note = "%s runs on the driver's machine, whose calls pass the packet filter. %s";
        return commands.map(PROXY_COMMAND::matcher)
                .filter(Matcher::lookingAt)
                .map(found -> found.group(1))
                .distinct()
                .filter(isKnown.negate())
                .map(proxy -> note.formatted(proxy, UNPROTECTED))
                .toList();
    }
}
