package dev.catamaran.tool.rehearse.applications;

/**
 * A member went out of service.
 *
 * @param member its {@code ip:port}
 * @param fromMs when it was killed or fell silent
 * @param silentMs how long it neither answered nor refused connections; 0 for a killed member
 */
public record Outage(String member, long fromMs, long silentMs) {

    public static Outage killed(String member, long atMs) {
        return new Outage(member, atMs, 0);
    }

    /** When clients and peers could tell again whether the member is there. */
    long untilMs() {
        return fromMs + silentMs;
    }
}
