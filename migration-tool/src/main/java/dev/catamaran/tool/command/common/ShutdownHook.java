package dev.catamaran.tool.command.common;

/** An action that runs on Ctrl-C or SIGTERM, unless it has been removed. */
public final class ShutdownHook {

    private final Thread thread;

    public ShutdownHook(String name, Runnable action) {
        thread = new Thread(action, name);
        Runtime.getRuntime().addShutdownHook(thread);
    }

    /** Returns false if it is too late, because the process is ending. */
    public boolean remove() {
        try {
            Runtime.getRuntime().removeShutdownHook(thread);
            return true;
        } catch (IllegalStateException ending) {
            return false;
        }
    }
}
