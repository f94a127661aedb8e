package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.hosts.StandInPrograms.Call;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tables that the driver keeps in the packet filter of a {@link SimulatedHost}. */
final class SimulatedNftables {

    private static final Pattern TIMEOUT = Pattern.compile("timeout (\\d+)s");

    private final LongSupplier clockMs;
    private String rules = "";

    /** The table for a proxy, if this machine happens to run one. */
    private String proxyRules = "";

    private long loadedAtMs;

    SimulatedNftables(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /** Answers a call of {@code nft}. */
    synchronized String answer(Call call) throws IOException {
        if (call.arguments().contains("list")) {
            return StandInPrograms.print(rules + proxyRules);
        }
        try (InputStream in = call.input()) {
            String text = new String(in.readAllBytes(), UTF_8);
            if (text.matches("(?s)add table inet \\w+_to\\d.*")) {
                proxyRules = text.replaceFirst("(?s).*delete table [^\n]*\n", "");
            } else if (!call.arguments().contains("--check")) {
                rules = (rules + text).replaceFirst("(?s).*delete table [^\n]*\n", "");
                renew();
            }
        }
        return "true";
    }

    synchronized void renew() {
        loadedAtMs = clockMs.getAsLong();
    }

    synchronized boolean isOpen() {
        Matcher timeout = TIMEOUT.matcher(rules);
        return !rules.contains("reject")
                || (timeout.find()
                        && clockMs.getAsLong()
                                >= loadedAtMs + 1000 * Long.parseLong(timeout.group(1)));
    }
}
