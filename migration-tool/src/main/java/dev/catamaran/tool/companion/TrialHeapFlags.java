package dev.catamaran.tool.companion;

/** The small initial heap that keeps a trial start from taking the running server's memory. */
public final class TrialHeapFlags {
    static final int INITIAL_MB = 192;
    static final int YOUNG_MB = 128;

    private TrialHeapFlags() {}

    /** Java refuses an initial heap above the maximum, which is 0 here if it is unknown. */
    static boolean fitsIn(int maximumMb) {
        return maximumMb == 0 || maximumMb >= INITIAL_MB;
    }

    /** The flags to add to those of a server with this maximum. */
    public static String flags(int maximumMb) {
        return fitsIn(maximumMb) ? "-Xms%dm -Xmn%dm".formatted(INITIAL_MB, YOUNG_MB) : "";
    }
}
