package dev.catamaran.tool.bridge.cutover;

import static dev.catamaran.tool.model.Html.escape;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who still uses the old cluster. Times are in ISO 8601.
 *
 * @param safe whether the old cluster had no user and nothing was unknown for the whole time asked
 * @param blockers what could not be read, and persistent instances that the new cluster lacks
 * @param notes copies that are missing, edited or left out
 */
public record Report(
        boolean safe,
        String from,
        String to,
        List<Usage> users,
        List<String> blockers,
        List<String> notes) {

    /** Identifies a page that this class wrote. */
    public static final String GENERATOR = "catamaran bridge report";

    private static final String BLIND_SPOT =
            "Clients that only poll over HTTP, or wait for a service or config that does not"
                    + " exist, show only in the old servers' access logs.";

    /**
     * One client's use of one service or config.
     *
     * @param activity {@code registers}, {@code subscribes} or {@code listens}
     * @param address {@code ip:port} of a registration, otherwise the client's IP
     */
    public record Usage(
            String activity,
            String name,
            String address,
            String detail,
            String firstSeen,
            String lastSeen) {

        String ip() {
            return activity.equals("registers")
                    ? address.substring(0, address.lastIndexOf(':'))
                    : address;
        }
    }

    private String verdict() {
        if (safe) {
            return "Safe to stop: nobody used the old cluster from " + from + " to " + to + ".";
        }
        return users.isEmpty()
                ? "Not safe to stop: see the blockers."
                : "Not safe to stop: the old cluster still has clients at %d IP(s). Move those applications."
                        .formatted(byAddress().size());
    }

    private SortedMap<String, List<Usage>> byName() {
        return grouped(Usage::name);
    }

    private SortedMap<String, List<Usage>> byAddress() {
        return grouped(Usage::ip);
    }

    private SortedMap<String, List<Usage>> grouped(Function<Usage, String> key) {
        return users.stream()
                .collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()));
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        List<String> services = new ArrayList<>();
        byName().forEach(
                        (name, uses) -> {
                            services.add(name);
                            uses.forEach(
                                    use ->
                                            services.add(
                                                    "  %-10s %-21s %s"
                                                            .formatted(
                                                                    use.activity(),
                                                                    use.address(),
                                                                    use.detail())
                                                            .stripTrailing()));
                        });
        section(lines, "By service or config", services);
        List<String> addresses = new ArrayList<>();
        byAddress()
                .forEach(
                        (ip, uses) -> {
                            addresses.add(ip);
                            uses.forEach(
                                    use ->
                                            addresses.add(
                                                    "  %-10s %s"
                                                            .formatted(
                                                                    use.activity(), use.name())));
                        });
        section(lines, "By address", addresses);
        section(lines, "Blockers", blockers);
        section(lines, "Notes", notes);
        lines.add(verdict());
        lines.add(BLIND_SPOT);
        return lines;
    }

    private static void section(List<String> lines, String title, List<String> items) {
        if (!items.isEmpty()) {
            lines.add(title);
            items.forEach(item -> lines.add("  " + oneLine(item)));
            lines.add("");
        }
    }

    /** Names and labels come from clients, which must not be able to add a line to the report. */
    private static String oneLine(String text) {
        return text.replace("\n", "\\n").replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?");
    }

    /** A page that needs no other file. */
    public String html() {
        StringBuilder page =
                new StringBuilder(
                        """
                        <!doctype html>
                        <html lang="en">
                        <meta charset="utf-8">
                        <meta name="generator" content="%s">
                        <meta name="viewport" content="width=device-width, initial-scale=1">
                        <title>Who uses the old cluster</title>
                        <style>
                        :root { color-scheme: light dark }
                        body { font: 15px/1.5 system-ui, sans-serif; margin: 2rem }
                        table { border-collapse: collapse }
                        th, td { text-align: left; padding: .2rem .8rem; border-bottom: 1px solid #8884 }
                        </style>
                        <h1>Who uses the old cluster</h1>
                        """
                                .formatted(GENERATOR));
        page.append("<p><strong>").append(escape(verdict())).append("</strong>\n");
        page.append("<p>Watched from %s to %s. %s\n".formatted(from, to, escape(BLIND_SPOT)));
        list(page, "Blockers", blockers);
        table(page, "By service or config", "Name", byName(), "Address", Usage::address);
        table(page, "By address", "Address", byAddress(), "Name", Usage::name);
        list(page, "Notes", notes);
        return page.append("</html>\n").toString();
    }

    private static void list(StringBuilder page, String title, List<String> items) {
        if (!items.isEmpty()) {
            page.append("<h2>").append(title).append("</h2>\n<ul>\n");
            items.forEach(item -> page.append("<li>").append(escape(item)).append('\n'));
            page.append("</ul>\n");
        }
    }

    private static void table(
            StringBuilder page,
            String title,
            String keyHeading,
            SortedMap<String, List<Usage>> groups,
            String valueHeading,
            Function<Usage, String> value) {
        if (groups.isEmpty()) {
            return;
        }
        page.append(
                "<h2>%s</h2>\n<table>\n<tr><th>%s<th>Activity<th>%s<th>Detail<th>First seen<th>Last seen\n"
                        .formatted(title, keyHeading, valueHeading));
        groups.forEach(
                (key, uses) -> {
                    for (Usage use : uses) {
                        page.append("<tr>");
                        Stream.of(
                                        key,
                                        use.activity(),
                                        value.apply(use),
                                        use.detail(),
                                        use.firstSeen(),
                                        use.lastSeen())
                                .forEach(cell -> page.append("<td>").append(escape(cell)));
                        page.append('\n');
                    }
                });
        page.append("</table>\n");
    }
}
