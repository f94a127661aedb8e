package dev.catamaran.tool.command.common;

/** How every verb ends. Wrong usage is 2, which the command line parser answers by itself. */
public final class ExitCodes {

    public static final int DONE = 0;
    public static final int FAILED = 1;
    public static final int REFUSED = 3;

    /** What was begun may have happened or not; look before you repeat it. */
    public static final int UNKNOWN = 4;

    private ExitCodes() {}
}
