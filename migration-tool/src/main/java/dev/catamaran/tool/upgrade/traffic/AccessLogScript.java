package dev.catamaran.tool.upgrade.traffic;

import dev.catamaran.tool.upgrade.process.Resources;

/** The script that reduces an access log on its node, the same on hosts and in containers. */
public final class AccessLogScript {
    private AccessLogScript() {}

    /** A script for {@code sh -c}. On a host, its argument is the server's {@code /proc/PID}. */
    public static String of(String contextPath) {
        return "set -- %s %s \"$@\"\n%s"
                .formatted(
                        Bash.quoted(Resources.text("callers/access-log.awk")),
                        Bash.quoted(contextPath.replaceFirst("/$", "")),
                        Resources.text("callers/access-log.sh"));
    }
}
