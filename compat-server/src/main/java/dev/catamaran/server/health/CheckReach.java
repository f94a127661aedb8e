package dev.catamaran.server.health;

import java.util.regex.Pattern;

/** Which instances a member may knock at. */
public enum CheckReach {
    /** Every one. */
    ALL,
    /** Those on this machine: what a trial or a rehearsal holds of others is not disturbed. */
    LOOPBACK,
    /** None. */
    NONE;

    private static final Pattern LOOPBACK_ADDRESS =
            Pattern.compile(
                    "127\\.\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}|\\[?(::|(0{1,4}:){7})0{0,3}1]?|localhost");

    /** Whether an address, as written, is one of the loopback interface; asks no name server. */
    public static boolean isLoopback(String ip) {
        return LOOPBACK_ADDRESS.matcher(ip).matches();
    }

    boolean covers(String ip) {
        return switch (this) {
            case ALL -> true;
            case LOOPBACK -> isLoopback(ip);
            case NONE -> false;
        };
    }
}
