package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.logs.UnreadLog;
import java.util.List;

/** Findings about what could not be looked at. An answer with one of them is no all-clear. */
final class Gaps {

    private static final String LOG = "log-not-read";
    private static final String MEMBER = "member-not-reached";

    private Gaps() {}

    static boolean isGap(Finding finding) {
        return finding.id().equals(LOG)
                || finding.id().equals(MEMBER)
                || finding.id().equals("member-silent");
    }

    static Finding unread(UnreadLog log) {
        return new Finding(
                LOG,
                Severity.WARNING,
                0,
                log.path(),
                "now",
                log.why(),
                "what was not read may show an incident, or the end of one",
                List.of(),
                List.of(
                        "copy it again or unpack it; if it is no Nacos log, name the other files"
                                + " only"));
    }

    static Finding unreached(LiveNode node, LiveNode mapped) {
        return new Finding(
                MEMBER,
                Severity.WARNING,
                0,
                node.address(),
                "now",
                "it cannot be reached from here, and was not examined: "
                        + node.trouble().orElse(""),
                "the cluster lists addresses of another network, as behind port mappings",
                List.of(
                        mapped.address()
                                + " calls itself "
                                + mapped.listedAs()
                                + " and lists it as UP"),
                List.of(
                        "name the mapped address of every member, or run this inside that"
                                + " network"));
    }
}
